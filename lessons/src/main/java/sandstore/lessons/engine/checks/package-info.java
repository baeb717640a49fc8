// SPDX-License-Identifier: Apache-2.0
/**
 * Evaluates the checks and questions of a screen, and finds what is in the way of a task.
 *
 * <p>{@link sandstore.lessons.engine.checks.CheckEvaluator} gets each event of the cluster and the
 * view after it. It looks at the state of the cluster, never at what the learner typed, so every
 * way to the goal counts. It keeps no past events: a check keeps only the counters of its {@code
 * seen} calls. It reads no clock and no cluster, so a submitted recording gives the same results
 * again.
 */
@NullMarked
package sandstore.lessons.engine.checks;

import org.jspecify.annotations.NullMarked;
