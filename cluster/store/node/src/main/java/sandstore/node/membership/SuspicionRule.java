// SPDX-License-Identifier: Apache-2.0
package sandstore.node.membership;

import java.util.Collection;
import sandstore.wire.NodeId;

/**
 * Decides how long a peer may be silent. It returns times, not verdicts, so the stopped clock can
 * list them as timers.
 */
interface SuspicionRule {
  /**
   * After these silences, the peer is suspected, and given up.
   *
   * @param claim the name and the reason of a learner's part that has decided; otherwise empty
   */
  record Limits(long suspectMillis, long deadMillis, String claim) {}

  /**
   * Must not wait.
   *
   * @param gapsMillis the last silences of the peer, oldest first
   */
  Limits limits(NodeId peer, Collection<Integer> gapsMillis);

  /** The built-in rule: the same timeouts for all peers. */
  static SuspicionRule fixed(long suspectMillis, long deadMillis) {
    Limits limits = new Limits(suspectMillis, deadMillis, "");
    return (peer, gapsMillis) -> limits;
  }
}
