// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.explain;

import com.google.common.base.Joiner;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.lab.view.SafetySetting;
import sandstore.proto.Failure;
import sandstore.proto.NodeRule;
import sandstore.wire.NodeId;
import sandstore.wire.settings.TopologyKind;

/**
 * Why no majority of a Raft cluster can work together. Pure.
 *
 * @param problem such as {@code 2 of 4 voters run, 3 are needed}
 * @param remedy a line that removes the cause; empty if the nodes only need time
 */
public record MissingQuorum(String problem, String remedy) {
  private static final String RECOVER = "recover";
  private static final String START_AGAIN = "down; reset; up";

  /** Empty if some running voter reaches a majority, or if the topology has no voters. */
  public static Optional<MissingQuorum> of(ClusterView view) {
    List<NodeId> voters = view.voters();
    List<NodeId> running = view.nodeIds(n -> n.alive() && voters.contains(n.id()));
    long reached = running.stream().mapToLong(node -> reachedBy(node, view)).max().orElse(0);
    if (!view.runs(TopologyKind.RAFT) || voters.isEmpty() || reached >= view.majority()) {
      return Optional.empty();
    }
    boolean tooFew = running.size() < view.majority();
    String problem =
        "%s of %s voters %s, %s %s needed"
            .formatted(
                tooFew ? running.size() : "at most " + reached,
                voters.size(),
                !tooFew ? "can work together over the links" : running.size() == 1 ? "runs" : "run",
                view.majority(),
                view.majority() == 1 ? "is" : "are");
    if (tooFew
        && voters.stream()
            .anyMatch(v -> view.hasNode(v, n -> n.process() == NodeView.Process.UNREACHABLE))) {
      problem =
          "the lab sees %s of %s voters run, %s are needed, and it cannot reach some others"
              .formatted(running.size(), voters.size(), view.majority());
    }
    List<String> remedies = new ArrayList<>();
    if (view.badLinks(rule -> rule.getCut() || rule.getLoss() >= 1) > 0
        || view.nodeFaults().stream().anyMatch(NodeRule::getDiskFails)) {
      remedies.add("heal");
    }
    if (tooFew) {
      command("start", NodeView.Process.EXITED, view).ifPresent(remedies::add);
      command("resume", NodeView.Process.PAUSED, view).ifPresent(remedies::add);
    }
    if (isLostForGood(view)) {
      problem += ", and too few voters still have their data";
      boolean hasSurvivor = !view.nodeIds(n -> !n.wiped()).isEmpty();
      remedies.add(hasSurvivor ? RECOVER : START_AGAIN);
    }
    return Optional.of(new MissingQuorum(problem, String.join("; ", remedies)));
  }

  /** A wiped node cannot help to form a majority, because a majority must admit it first. */
  static boolean needsAdmission(NodeView node, ClusterView view) {
    return node.wiped()
        && view.runs(TopologyKind.RAFT)
        && !SafetySetting.off(view).contains(SafetySetting.IDENTITY);
  }

  /** Whether the voters that can still start are no majority. */
  static boolean isLostForGood(ClusterView view) {
    return !view.voters().isEmpty()
        && view.voters().stream()
                .filter(voter -> !view.hasNode(voter, n -> needsAdmission(n, view)))
                .count()
            < view.majority();
  }

  /**
   * The running voters that have a link to this node in both directions, and itself if it is one.
   */
  static long reachedBy(NodeId node, ClusterView view) {
    return view.voters().stream()
        .filter(voter -> view.hasNode(voter, NodeView::alive) && view.connected(node, voter))
        .count();
  }

  private static Optional<String> command(String verb, NodeView.Process state, ClusterView view) {
    List<NodeId> nodes =
        view.nodeIds(
            n ->
                n.process() == state && !needsAdmission(n, view) && view.voters().contains(n.id()));
    return nodes.isEmpty()
        ? Optional.empty()
        : Optional.of(verb + " " + Joiner.on(',').join(nodes));
  }

  /** What the user can do. */
  public String advice() {
    if (remedy.endsWith(RECOVER)) {
      return "to see what can be saved: " + remedy;
    }
    if (remedy.endsWith(START_AGAIN)) {
      return "to begin with an empty store: " + remedy;
    }
    return remedy.isEmpty()
        ? "status shows why the others do not serve"
        : "to get a majority back: " + remedy;
  }

  String sentence() {
    return problem + "; " + advice();
  }

  /** Whether a missing majority can cause this failure. */
  public static boolean explains(Failure.Code code) {
    return switch (code) {
      case TIMEOUT, NO_LEADER, NOT_LEADER, LEADER_STEPPED_DOWN, UNREACHABLE -> true;
      default -> false;
    };
  }
}
