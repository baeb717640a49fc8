// SPDX-License-Identifier: Apache-2.0
/**
 * Compares each step of a learner's program with Figure 2 of the Raft paper, and with what the lab
 * knows to be true. Pure.
 *
 * <p>The lab sees more than a node does: which request a reply answers, which replies a node has
 * received, and all logs. An {@link sandstore.ownraft.paper.ObservedStep} has these facts.
 *
 * <p>A difference never fails a program, because a correct Raft can have rules of its own. It
 * guides the search, explains a failure, and is a warning after a pass.
 */
@NullMarked
package sandstore.ownraft.paper;

import org.jspecify.annotations.NullMarked;
