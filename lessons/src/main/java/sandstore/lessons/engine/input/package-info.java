// SPDX-License-Identifier: Apache-2.0
/**
 * What learners type: answers, the votes of a class, and the commands that a lesson refuses. {@link
 * sandstore.lessons.engine.input.TaskSolver} types a solution in their place.
 */
@NullMarked
package sandstore.lessons.engine.input;

import org.jspecify.annotations.NullMarked;
