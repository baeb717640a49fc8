// SPDX-License-Identifier: Apache-2.0
/**
 * Exercises: a learner repairs one rule of the real node. {@link
 * sandstore.lessons.exercise.Exercise} plants the mistake, {@code RuleCompiler} compiles the
 * learner's file, and {@code ExerciseRun} plays fixed faults on nodes that load it. Only the user's
 * own prompt or script runs such code.
 */
@NullMarked
package sandstore.lessons.exercise;

import org.jspecify.annotations.NullMarked;
