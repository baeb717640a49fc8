// SPDX-License-Identifier: Apache-2.0
package sandstore.node.service;

import java.util.List;
import java.util.Set;
import sandstore.node.placement.PlacementCandidate;
import sandstore.node.placement.PlacementGroup;
import sandstore.node.placement.PlacementRequest;
import sandstore.node.placement.SitePlacement;
import sandstore.proto.Failure;
import sandstore.proto.PlanUploadResponse;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.SiteGroups;
import sandstore.wire.chunk.Redundancy;

/**
 * Plans the chains of one upload in a cluster with sites.
 *
 * @param async whether the write is answered before a second site has it
 * @param avoid slow and failed nodes; a chain has them only if it is too weak without them
 */
record SiteChains(
    SitePlacement placement, boolean async, List<PlacementCandidate> members, Set<NodeId> avoid) {
  /**
   * Adds the chain of a chunk to a plan that has its numbers of replicas.
   *
   * @throws DefiniteFailure INSUFFICIENT_REPLICAS
   */
  void addTo(PlanUploadResponse.Builder plan, Redundancy redundancy, String upload, int index) {
    SiteGroups required = async ? SiteGroups.NONE : placement.sites().groups();
    List<PlacementCandidate> preferred =
        members.stream().map(member -> member.excludedIf(avoid.contains(member.node()))).toList();
    for (List<PlacementCandidate> among : List.of(preferred, members)) {
      PlacementRequest request =
          redundancy.isCoded()
              ? PlacementGroup.of(upload, index)
                  .request(plan.getReplicas(), List.of(), among, avoid)
              : PlacementRequest.ofNew(upload, index, plan.getReplicas(), among, avoid);
      List<NodeId> chain =
          async
              ? placement.nearest(request, plan.getMinReplicas())
              : placement.acrossSites(request);
      if (chain.size() >= plan.getMinReplicas()
          && required.survivesAnySite(chain, redundancy.needed())) {
        plan.clearSites()
            .addAllSites(required.sites())
            .addChainsBuilder()
            .addAllNodes(chain.stream().map(NodeId::name).toList());
        return;
      }
    }
    throw new DefiniteFailure(
        Failure.Code.INSUFFICIENT_REPLICAS, reason(plan, redundancy) + "; nothing was stored");
  }

  private String reason(PlanUploadResponse.Builder plan, Redundancy redundancy) {
    List<String> live =
        members.stream()
            .filter(PlacementCandidate::alive)
            .map(PlacementCandidate::zone)
            .distinct()
            .sorted()
            .toList();
    if (async || live.isEmpty()) {
      return "a chunk needs " + plan.getMinReplicas() + " live nodes in data sites";
    }
    if (live.size() == 1 && !redundancy.isCoded()) {
      return "a write needs two data sites, and only "
          + live.get(0)
          + " answers; a folder with --async takes writes in one site";
    }
    return "%s on the live nodes of %s would not survive the loss of a site; a folder with copies and --async takes writes in one site"
        .formatted(redundancy.describe(plan.getReplicas()), String.join(", ", live));
  }
}
