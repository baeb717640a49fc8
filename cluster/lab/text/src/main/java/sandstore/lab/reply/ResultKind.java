package sandstore.lab.reply;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a record as the fields of a result. The manual's page {@code json.md} is generated from
 * these records and their comments, so write the comments for the user of {@code --json}.
 *
 * <p>The fields appear in the order of the components, and a null is left out. A node, a path and a
 * constant of an enum are written as strings. Released names and values must not change.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface ResultKind {
  /** The values of {@code "kind"} that have these fields. The first is the default. */
  String[] value();
}
