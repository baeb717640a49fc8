// SPDX-License-Identifier: Apache-2.0
package sandstore.lab;

import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Lets callers other than the user run a {@link LabCommand}. They can use only what one such
 * annotation lists, so a new command or option is refused to them by default. See {@link
 * Permissions}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@Repeatable(Allow.List.class)
public @interface Allow {
  Caller[] to();

  /** The longest names of the options that they may use, separated by blanks. */
  String options() default "";

  /** The words that the first argument may be, separated by blanks; empty for any. */
  String actions() default "";

  /** How many arguments they may give. Many commands only show a setting if they get none. */
  int arguments() default Integer.MAX_VALUE;

  /** Who submits a line. */
  enum Caller {
    /** The lines that a lesson or a puzzle types or suggests. A stranger may have written them. */
    LESSON,
    /** {@code lab attach --read-only}. The command must write nothing, not even a local file. */
    READ_ONLY,
    /** REST, MCP and the web page, with a key that may act. */
    REMOTE,
    /** The web page alone. A person takes a lesson there; a program must not answer. */
    PAGE,
    /** All of these, and a read-only key. The command must write nothing. */
    ALL
  }

  /** Holds several. */
  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.TYPE)
  @interface List {
    Allow[] value();
  }
}
