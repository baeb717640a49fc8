// SPDX-License-Identifier: Apache-2.0
/**
 * Puzzles for learners who write no code: a Raft lacks one rule, and the player chooses the moves
 * that break it.
 *
 * <p>They run in memory, on the simulation and the properties of the search.
 */
@NullMarked
package sandstore.ownraft.puzzle;

import org.jspecify.annotations.NullMarked;
