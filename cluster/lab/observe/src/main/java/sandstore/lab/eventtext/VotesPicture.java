package sandstore.lab.eventtext;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.ClusterView.Election;
import sandstore.lab.view.NodeView;
import sandstore.wire.NodeId;
import sandstore.wire.text.English;

/** Lists the observed elections with their votes, and the current vote of each node. */
public final class VotesPicture {
  private static final int EXPLAINED = 2;

  private VotesPicture() {}

  /** Returns the elections, oldest first, then one line for each node. */
  public static List<String> draw(ClusterView view) {
    return draw(view, Map.of());
  }

  /** The same with the voters' reasons, by term. Only the latest elections show them. */
  public static List<String> draw(ClusterView view, Map<Long, List<String>> reasons) {
    List<String> lines = new ArrayList<>();
    if (view.elections().size() == Election.MAX_KEPT) {
      lines.add(
          "the lab keeps the latest %s elections, and has dropped any before term %s"
              .formatted(Election.MAX_KEPT, view.elections().get(0).term()));
    }
    for (Election e : view.elections()) {
      lines.add("term " + e.term() + ": " + outcome(e));
      e.tally().forEach((node, voters) -> lines.add("  " + node + " has " + votes(voters, e)));
      if (view.elections().size() - view.elections().indexOf(e) <= EXPLAINED) {
        reasons.getOrDefault(e.term(), List.of()).forEach(reason -> lines.add("  " + reason));
      }
    }
    if (lines.isEmpty()) {
      lines.add(
          view.voters().isEmpty() ? "this topology has no elections" : "no election was seen yet");
    }
    for (NodeView n : view.nodes().values()) {
      if (n.wiped()) {
        lines.add(n.id() + "  was wiped, and has lost its term and its vote");
        continue;
      }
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

  private static String outcome(Election e) {
    int needed = e.quorum().orElse(Integer.MAX_VALUE);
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

  private static String votes(List<NodeId> voters, Election election) {
    String names = voters.stream().map(NodeId::name).collect(Collectors.joining(" "));
    OptionalInt quorum = election.quorum();
    String needed =
        quorum.isEmpty()
            ? ""
            : " (" + quorum.getAsInt() + " of " + election.voters().size() + " needed)";
    return English.count(voters.size(), "vote") + needed + ": " + names;
  }
}
