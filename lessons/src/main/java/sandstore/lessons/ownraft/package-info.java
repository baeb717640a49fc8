// SPDX-License-Identifier: Apache-2.0
/**
 * The actions of the command {@code exercise} for a learner's own Raft, and for the puzzles about
 * missing rules. The search and the puzzles themselves are in the module {@code
 * lessons/own-raft/core}.
 */
@NullMarked
package sandstore.lessons.ownraft;

import org.jspecify.annotations.NullMarked;
