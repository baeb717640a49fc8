// SPDX-License-Identifier: Apache-2.0
/**
 * Lets a learner play a node of Raft: here is your state, here is a message, what do you do?
 *
 * <p>{@code HeldMessageQuiz} asks about a message that the cluster holds, and the real node gives
 * the answer. {@code Drill} invents situations from a seed, and the rules of {@code
 * sandstore.rules} give the answer. Both show a {@code NodeQuestion}, and count in the same {@code
 * RuleScores}.
 */
@NullMarked
package sandstore.lessons.drill;

import org.jspecify.annotations.NullMarked;
