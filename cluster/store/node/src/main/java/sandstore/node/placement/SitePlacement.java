// SPDX-License-Identifier: Apache-2.0
package sandstore.node.placement;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import sandstore.wire.NodeId;
import sandstore.wire.SiteMap;

/**
 * Chooses the nodes of a new chunk in a cluster with sites. A chain begins near the writer, and has
 * the nodes of each site together. So it crosses each long link once. Pure.
 *
 * @param writer the site of the client
 */
public record SitePlacement(SiteMap sites, String writer) {
  /** Takes nodes from the sites in turn. Of a code, the nearest nodes get the data fragments. */
  public List<NodeId> acrossSites(PlacementRequest request) {
    List<NodeId> nodes = nearestFirst(request);
    Map<String, Integer> inSite = new HashMap<>();
    Map<NodeId, Integer> turn = new HashMap<>();
    nodes.forEach(node -> turn.put(node, inSite.merge(sites.siteOf(node), 1, Integer::sum)));
    List<NodeId> chosen =
        nodes.stream()
            .sorted(Comparator.comparingInt(node -> turn.getOrDefault(node, 0)))
            .limit(request.replicas())
            .toList();
    return nodes.stream().filter(chosen::contains).toList();
  }

  /** The nearest nodes, for an asynchronous write. Repair makes the other copies. */
  public List<NodeId> nearest(PlacementRequest request, int count) {
    return nearestFirst(request).stream().limit(count).toList();
  }

  private List<NodeId> nearestFirst(PlacementRequest request) {
    return request.choice().stream()
        .map(PlacementCandidate::node)
        .sorted(
            Comparator.comparingInt((NodeId node) -> sites.rttMillis(writer, sites.siteOf(node)))
                .thenComparing(sites::siteOf))
        .toList();
  }
}
