// SPDX-License-Identifier: Apache-2.0
/**
 * The contract between the lab and a learner's Raft; {@code lessons/docs/raft-contract.md}
 * describes it for learners.
 *
 * <p>The program is a pure function from a state and an input to a new state and messages. Its host
 * owns the clock, the disk and the network. There are two hosts: the search in memory, and a real
 * node. Both advance a {@link sandstore.ownraft.contract.HostedNode}.
 */
@NullMarked
package sandstore.ownraft.contract;

import org.jspecify.annotations.NullMarked;
