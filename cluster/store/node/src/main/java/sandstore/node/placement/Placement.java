// SPDX-License-Identifier: Apache-2.0
package sandstore.node.placement;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import sandstore.proto.NodeChoice;
import sandstore.proto.NodeChoice.Reason;
import sandstore.wire.NodeId;

/**
 * What a policy has decided for one chunk, and why.
 *
 * @param nodes distinct live nodes without a copy, in the order of the write pipeline; fewer than
 *     requested if there are not enough
 * @param reasons for the nodes that the policy has considered; a node that has won by its rank has
 *     {@code CHOSEN}. The screens show no reason for a node that is left out
 * @param claim the name and the reason of a learner's part that has decided; otherwise empty
 */
public record Placement(List<NodeId> nodes, Map<NodeId, Reason> reasons, String claim) {
  public Placement {
    nodes = List.copyOf(nodes);
    reasons = Map.copyOf(reasons);
  }

  /** A choice of a built-in policy. */
  public Placement(List<NodeId> nodes, Map<NodeId, Reason> reasons) {
    this(nodes, reasons, "");
  }

  /** A choice without reasons. */
  public Placement(List<NodeId> nodes) {
    this(nodes, Map.of());
  }

  /**
   * The reasons as events carry them, by rank.
   *
   * @param whyUnfit the condition for which the caller has excluded or avoided a member; empty if
   *     the member has only failed just now
   */
  public List<NodeChoice> choices(PlacementRequest request, Function<NodeId, String> whyUnfit) {
    List<NodeChoice> choices = new ArrayList<>();
    int rank = 0;
    for (PlacementCandidate member : request.byRank()) {
      rank++;
      Reason reason = reasons.get(member.node());
      if (reason == null) {
        continue;
      }
      String detail = reason == Reason.ZONE ? member.zone() : reason == Reason.CHOSEN ? claim : "";
      if (reason == Reason.UNFIT || reason == Reason.AVOIDED) {
        detail = whyUnfit.apply(member.node());
        reason = detail.isEmpty() ? Reason.AVOIDED : Reason.UNFIT;
      }
      var choice =
          NodeChoice.newBuilder().setNode(member.node().name()).setRank(claim.isEmpty() ? rank : 0);
      choices.add(choice.setReason(reason).setDetail(detail).build());
    }
    return choices;
  }
}
