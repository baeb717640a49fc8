// SPDX-License-Identifier: Apache-2.0
package sandstore.wire;

import java.util.Collection;
import java.util.List;
import sandstore.proto.Places;

/**
 * The nodes of each site, as a log entry carries them. Clients, the leader and the state machine
 * all judge a chunk by {@link #survivesAnySite}.
 */
public record SiteGroups(List<Places> sites) {
  public static final SiteGroups NONE = new SiteGroups(List.of());

  /** Whether the cluster has no sites. */
  public boolean isEmpty() {
    return sites.isEmpty();
  }

  /**
   * Whether enough of these distinct nodes are left after the loss of any one site. Always true
   * without sites.
   *
   * @param needed one copy, the data fragments of a code, or a majority of voters
   */
  public boolean survivesAnySite(Collection<NodeId> nodes, int needed) {
    long all = 0;
    long largest = 0;
    for (Places site : sites) {
      long inSite =
          nodes.stream().filter(node -> site.getNodesList().contains(node.number())).count();
      all += inSite;
      largest = Math.max(largest, inSite);
    }
    return isEmpty() || all - largest >= needed;
  }
}
