// SPDX-License-Identifier: Apache-2.0
package sandstore.rules;

import java.util.List;

/**
 * The state of a node just before it handles a message.
 *
 * @param votedFor its vote in its current term; empty if it has not voted
 * @param heardLeader the leader, if the node has heard it within the election timeout; otherwise
 *     empty
 * @param voters the nodes that have a vote, as far as this node knows
 */
public record PeerState(
    String name,
    PeerRole role,
    long term,
    String votedFor,
    String heardLeader,
    TermLog log,
    long commitIndex,
    List<String> voters) {
  /** The smallest number that is more than half of the voters. */
  public int majority() {
    return voters.size() / 2 + 1;
  }
}
