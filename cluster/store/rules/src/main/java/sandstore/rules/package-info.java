// SPDX-License-Identifier: Apache-2.0
/**
 * The rules of Raft as pure functions. Read them beside Figure 2 of Ongaro and Ousterhout, "In
 * Search of an Understandable Consensus Algorithm" (extended version, 2014).
 *
 * <p>Each function takes the state of a node and a message. It returns a {@link
 * sandstore.rules.RaftDecision}: what the node does, which rule decides that, and which values the
 * rule compares. {@code VoteRules} has the elections, {@code AppendRules} the follower's part of
 * replication, and {@code CommitRules} the leader's part. {@code TermRules} applies to all
 * messages.
 *
 * <p>These functions do not run the store: SOFAJRaft does. A node calls them to explain what
 * SOFAJRaft has done, and reports no reason if the two disagree. Therefore the checks are in the
 * order in which SOFAJRaft makes them. {@code RaftRule} names the source of each rule, so you can
 * see what was added to the paper. {@code ReplyOrderRules} is entirely SOFAJRaft's, and {@code
 * PaperRules} says what the paper would do instead.
 *
 * <p>Left out: timers, reads, and the two majorities that a change of the voters needs.
 */
@NullMarked
package sandstore.rules;

import org.jspecify.annotations.NullMarked;
