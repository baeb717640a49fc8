package sandstore.shell.view.network;

import java.util.Collection;
import org.jspecify.annotations.Nullable;
import sandstore.lab.event.LabEvent;
import sandstore.lab.eventtext.EventSentence;
import sandstore.proto.Event;
import sandstore.proto.Role;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.events.EventList;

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

  /** How an operation ended; null for other events. A client reports this, and not each reply. */
  static @Nullable Label outcome(Event e) {
    return switch (e.getKindCase()) {
      case OPERATION_OK ->
          new Label(e.getNode(), EventSentence.command(e.getOperationOk().getKind()) + " ok");
      case OPERATION_FAILED ->
          new Label(
              e.getNode(), EventSentence.command(e.getOperationFailed().getKind()) + " failed");
      case OPERATION_UNKNOWN ->
          new Label(
              e.getNode(), EventSentence.command(e.getOperationUnknown().getKind()) + " unknown");
      default -> null;
    };
  }

  static void draw(LabelLayer labels, int width, Diagram.Grid grid, Collection<LabEvent> points) {
    for (LabEvent e : points) {
      Label outcome = outcome(e.event());
      Label label = outcome == null ? label(e.event()) : outcome;
      Integer x = label == null ? null : grid.laneX().get(label.node());
      Integer y = grid.row(e);
      if (label != null && x != null && y != null) {
        String shown = Canvas.fit(label.words(), outcome == null ? grid.gap() - 2 : 2 * grid.gap());
        int at = Math.min(x - shown.length() / 2, width - shown.length());
        labels.add(Math.max(Diagram.Grid.CLOCK, at), y, shown, EventList.ink(e.event()));
      }
    }
  }
}
