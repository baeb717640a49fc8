// SPDX-License-Identifier: Apache-2.0
/**
 * A lesson as a state machine, in the manner of etcd's Raft. {@link
 * sandstore.lessons.engine.machine.LessonMachine} takes a state and an input, and returns the next
 * state and the outputs. It plays one step at a time. The driver performs the outputs, and passes
 * their result as the next input.
 *
 * <p>A first arrival, a resume, {@code retry} and {@code skip} walk the same list of steps. A
 * replay only hides them, and lets the solutions do the tasks.
 */
@NullMarked
package sandstore.lessons.engine.machine;

import org.jspecify.annotations.NullMarked;
