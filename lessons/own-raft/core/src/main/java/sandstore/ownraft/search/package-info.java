// SPDX-License-Identifier: Apache-2.0
/**
 * Searches in memory for a run that breaks a Raft, and shrinks that run.
 *
 * <p>A {@link sandstore.ownraft.search.Simulation} has no clock: each move gives one input to one
 * node. The network remembers every message. A message that no move delivers is lost, and one that
 * two moves deliver is duplicated. So losses, partitions and duplicates add no steps to a failure.
 *
 * <p>Many runs begin at a {@link sandstore.ownraft.search.RunStart} with long and diverged logs.
 * Others continue an earlier run: from a situation that the search has seldom seen, or from a step
 * that differs from the paper. So a mistake needs no scenario of its own.
 *
 * <p>The search judges only what every correct Raft guarantees. It never compares a program with
 * another Raft. A pass is no proof, because the search tries only some runs.
 */
@NullMarked
package sandstore.ownraft.search;

import org.jspecify.annotations.NullMarked;
