// SPDX-License-Identifier: Apache-2.0
package sandstore.node.raft;

import org.jspecify.annotations.Nullable;
import sandstore.wire.NodeId;

/**
 * What a node knows about a linearizable read that waits.
 *
 * @param leader null if the node knows of none
 * @param committed an index that the read must include; 0 if none is known
 * @param applied the last index that the node has applied
 */
public record ReadProgress(NodeId self, @Nullable NodeId leader, long committed, long applied) {
  /** Why the read has timed out. Only a leader can observe that a majority is missing. */
  public String obstacle() {
    if (applied < committed) {
      return "%s is behind: the read needs entry %s, but it has applied only up to %s"
          .formatted(self, committed, applied);
    }
    if (leader == null) {
      return self + " knows of no leader";
    }
    return leader.equals(self)
        ? "no majority confirmed the leader in time"
        : self + " got no confirmation of the read from the leader " + leader + " in time";
  }
}
