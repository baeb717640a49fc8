package sandstore.lab.eventtext;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.ClusterView.Election;
import sandstore.lab.view.NodeView;
import sandstore.wire.NodeId;

/** Lists the observed elections with their votes, and the current vote of each node. */
public final class VotesPicture {
  private VotesPicture() {}

  /** Returns the elections, oldest first, then one line for each node. */
  public static List<String> draw(ClusterView view) {
    List<String> lines = new ArrayList<>();
    int needed = view.majority();
    for (Election e : view.elections()) {
      lines.add("term " + e.term() + ": " + outcome(e, needed));
      e.tally().forEach((node, voters) -> lines.add("  " + node + " has " + votes(voters, view)));
    }
    if (lines.isEmpty()) {
      lines.add(
          view.voters().isEmpty() ? "this topology has no elections" : "no election was seen yet");
    }
    for (NodeView n : view.nodes().values()) {
      String vote = n.votedFor().map(c -> ", voted for " + c).orElse(", has not voted in it");
      lines.add(
          n.id()
              + " term "
              + n.term()
              + vote
              + (n.process() == NodeView.Process.EXITED ? " (dead)" : ""));
    }
    return List.copyOf(lines);
  }

  private static String outcome(Election e, int needed) {
    return switch (e.outcome()) {
      case "won" -> e.leader().map(l -> "won by " + l).orElse("won");
      case "none" ->
          "ended without a leader"
              + (e.tally().values().stream().anyMatch(voters -> voters.size() >= needed)
                  ? ": not all votes reached the candidate before the next term"
                  : "");
      default -> "not decided yet";
    };
  }

  private static String votes(List<NodeId> voters, ClusterView view) {
    String names = voters.stream().map(NodeId::name).collect(Collectors.joining(" "));
    int all = view.voters().size();
    String needed = all == 0 ? "" : " (" + view.majority() + " of " + all + " needed)";
    return EventSentence.count(voters.size(), "vote") + needed + ": " + names;
  }
}
