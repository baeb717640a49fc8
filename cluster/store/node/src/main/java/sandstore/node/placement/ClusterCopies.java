// SPDX-License-Identifier: Apache-2.0
package sandstore.node.placement;

import java.util.function.Supplier;
import sandstore.proto.CopyCounts;

/**
 * The cluster's number of copies. A node starts with its settings, and the lab can raise them.
 *
 * @param raised the newest numbers from the lab; 0 where it has sent none
 */
public record ClusterCopies(int wantedAtStart, int minimumAtStart, Supplier<CopyCounts> raised) {
  /** How many copies a chunk without a policy should have. */
  public int wanted() {
    return Math.max(wantedAtStart, raised.get().getWanted());
  }

  /** How many copies a commit requires, unless its chunks want fewer. */
  public int minimum() {
    return Math.max(minimumAtStart, raised.get().getMinimum());
  }
}
