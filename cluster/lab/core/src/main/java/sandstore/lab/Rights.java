// SPDX-License-Identifier: Apache-2.0
package sandstore.lab;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares where a {@link LabCommand} may run. A command without this annotation is refused over
 * the network and in a read-only terminal.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Rights {
  /** The key that a line from REST, MCP or the web page needs. */
  Remote remote() default Remote.REFUSED;

  /** What the command changes. Read-only terminals and lessons decide by it. */
  Effect effect() default Effect.OTHER;

  /**
   * Whether the command can destroy stored data. The lab never suggests it for a similar spelling.
   */
  boolean destructive() default false;

  /** Which part of a {@link FaultState} it changes, so that {@code undo} can take it back. */
  Faults faults() default Faults.NONE;

  /**
   * What the cluster must offer, if one is up. {@link LabCommand#clockUse} adds the needs of time.
   */
  ClusterNeed[] needs() default {};

  /** The parts of a {@link FaultState}. */
  enum Faults {
    NONE,
    PROCESSES,
    RULES
  }

  /** Which keys may run a command over the network. */
  enum Remote {
    /** None. For commands that print or make keys, or start programs. */
    REFUSED,
    /** Only the web page's acting key. A person takes a lesson there; a program must not answer. */
    ACTING_PAGE,
    /** Only the key that may act. */
    ACTING_KEY,
    /** Also a read-only key. The command writes nothing, not even a local file. */
    ANY_KEY
  }

  /** What a command does to the cluster. */
  enum Effect {
    /**
     * It shows the cluster's state, and may write it to a local file. It runs in a read-only
     * terminal.
     */
    OBSERVES,
    /** It reads files of the store. It runs in a read-only terminal. */
    READS_FILES,
    /** It changes files of the store. A lesson refuses it while a question is open. */
    WRITES_FILES,
    /** It changes processes, links or disks. A lesson refuses it while a question is open. */
    FAULT,
    /** Anything else. */
    OTHER
  }
}
