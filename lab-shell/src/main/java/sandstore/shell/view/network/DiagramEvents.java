package sandstore.shell.view.network;

import org.jspecify.annotations.Nullable;
import sandstore.proto.Event;
import sandstore.proto.Role;

/** Writes events onto the lanes of a space-time diagram: starts, pauses, votes, elections. */
final class DiagramEvents {
  private DiagramEvents() {}

  /** A few words on the lane of a node. */
  record Label(String node, String words) {}

  /** The label of an event; null if the diagram does not show the event. */
  static @Nullable Label label(Event e) {
    String node = e.getNode();
    return switch (e.getKindCase()) {
      case NODE_SPAWNED -> new Label(e.getNodeSpawned().getNode(), "started");
      case NODE_EXITED ->
          new Label(e.getNodeExited().getNode(), "✖ " + e.getNodeExited().getCause());
      case NODE_PAUSED -> new Label(e.getNodePaused().getNode(), "‖ paused");
      case NODE_REACHABILITY ->
          new Label(
              e.getNodeReachability().getNode(),
              e.getNodeReachability().getReachable() ? "reachable" : "? unreachable");
      case NODE_RESUMED -> new Label(e.getNodeResumed().getNode(), "resumed");
      case VOTE_CAST -> {
        String candidate = e.getVoteCast().getCandidate();
        yield new Label(node, "for " + (candidate.equals(node) ? "itself" : candidate));
      }
      case ELECTION_STARTED -> new Label(node, "◇ term " + e.getElectionStarted().getTerm());
      case REQUEST_SERVED -> {
        var request = e.getRequestServed();
        yield new Label(
            node, request.getId() + " " + request.getStatus() + " " + request.getOperation());
      }
      case LEADER_STEPPED -> new Label(node, "stepped down");
      case ENTRIES_TRUNCATED -> {
        var entries = e.getEntriesTruncated();
        yield new Label(node, "╳ " + entries.getFirst() + ".." + entries.getLast());
      }
      case ROLE_CHANGED ->
          e.getRoleChanged().getRole() == Role.LEADER
              ? new Label(node, "★ leads t" + e.getRoleChanged().getTerm())
              : null;
      default -> null;
    };
  }
}
