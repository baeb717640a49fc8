/**
 * The conditions of {@code wait}, {@code expect} and lessons.
 *
 * <p>A condition is an expression in CEL, the Common Expression Language, over the names in {@link
 * sandstore.lab.condition.ConditionNames}. CEL is typed and has no unbounded loops or side effects,
 * so untrusted text is safe. A condition is compiled once, which finds mistyped names, and is
 * evaluated on each new view.
 *
 * <p>The result is true, false or unknown. For example, the number of under-replicated chunks is
 * unknown right after a kill. An expression that depends on it is unknown too, and does not count
 * as true. A comparison of lists or maps is unknown while any value in them is unknown ({@link
 * sandstore.lab.condition.ConditionEquality}).
 *
 * <p>{@link sandstore.lab.condition.ConditionValues} turns a view into plain values. {@code status
 * --json} prints some of the same values, so programs and conditions always agree. CEL's classes
 * are not loaded before the first condition.
 */
@NullMarked
package sandstore.lab.condition;

import org.jspecify.annotations.NullMarked;
