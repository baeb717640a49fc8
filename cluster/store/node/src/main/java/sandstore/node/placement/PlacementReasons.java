package sandstore.node.placement;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import sandstore.proto.NodeChoice;
import sandstore.wire.NodeId;

/**
 * Explains the result of a placement: why each member got a copy, or did not. Pure.
 *
 * @param chosen the nodes that were chosen for the request
 * @param overRank the rule by which a node with a worse rank can win
 * @param whyUnfit for a member that could not be chosen, its condition; empty if it was only
 *     avoided
 */
public record PlacementReasons(
    PlacementRequest request,
    List<NodeId> chosen,
    NodeChoice.Reason overRank,
    Function<NodeId, String> whyUnfit) {
  /** One choice for each member, by rank. */
  public List<NodeChoice> choices() {
    Map<NodeId, Long> scores = request.scores();
    List<PlacementCandidate> byRank = new ArrayList<>(request.members());
    byRank.sort(
        Comparator.comparing((PlacementCandidate c) -> scores.get(c.node()))
            .thenComparing(PlacementCandidate::node));
    List<NodeChoice> choices = new ArrayList<>();
    for (int i = 0; i < byRank.size(); i++) {
      var choice = NodeChoice.newBuilder().setNode(byRank.get(i).node().name()).setRank(i + 1);
      choices.add(explain(choice, byRank, i).build());
    }
    return choices;
  }

  private NodeChoice.Builder explain(
      NodeChoice.Builder choice, List<PlacementCandidate> byRank, int position) {
    PlacementCandidate member = byRank.get(position);
    if (chosen.contains(member.node())) {
      return choice;
    }
    if (request.kept().contains(member.node())) {
      return choice.setReason(NodeChoice.Reason.HAS_COPY);
    }
    if (!member.alive()) {
      String condition = whyUnfit.apply(member.node());
      return choice
          .setReason(condition.isEmpty() ? NodeChoice.Reason.AVOIDED : NodeChoice.Reason.UNFIT)
          .setDetail(condition);
    }
    boolean outranksWinner = false;
    for (int i = 0; i < byRank.size(); i++) {
      if (chosen.contains(byRank.get(i).node())) {
        int penalty = request.penalty(member) - request.penalty(byRank.get(i));
        if (penalty < 0 || (penalty == 0 && position < i)) {
          return choice
              .setReason(overRank)
              .setDetail(overRank == NodeChoice.Reason.ZONE ? member.zone() : "");
        }
        outranksWinner |= position < i;
      }
    }
    return choice.setReason(
        !outranksWinner
            ? NodeChoice.Reason.RANK
            : request.avoid().contains(member.node())
                ? NodeChoice.Reason.AVOIDED
                : NodeChoice.Reason.LOW_SPACE);
  }
}
