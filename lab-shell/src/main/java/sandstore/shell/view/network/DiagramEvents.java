package sandstore.shell.view.network;

import java.util.Collection;
import sandstore.lab.event.LabEvent;
import sandstore.proto.Event;
import sandstore.proto.Role;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.events.EventList;

/** Writes events onto the lanes of a space-time diagram: starts, pauses, votes, elections. */
final class DiagramEvents {
  private DiagramEvents() {}

  static boolean is(Event e) {
    return switch (e.getKindCase()) {
      case NODE_SPAWNED,
          NODE_EXITED,
          NODE_PAUSED,
          NODE_RESUMED,
          VOTE_CAST,
          ELECTION_STARTED,
          ENTRIES_TRUNCATED,
          LEADER_STEPPED ->
          true;
      case ROLE_CHANGED -> e.getRoleChanged().getRole() == Role.LEADER;
      default -> false;
    };
  }

  static void draw(Canvas body, Diagram.Grid grid, Collection<LabEvent> points) {
    for (LabEvent e : points) {
      Integer y = grid.row(e);
      if (y != null && is(e.event())) {
        draw(body, grid, y, e.event());
      }
    }
  }

  private static void draw(Canvas body, Diagram.Grid grid, int y, Event e) {
    String node =
        switch (e.getKindCase()) {
          case NODE_SPAWNED -> e.getNodeSpawned().getNode();
          case NODE_EXITED -> e.getNodeExited().getNode();
          case NODE_PAUSED -> e.getNodePaused().getNode();
          case NODE_RESUMED -> e.getNodeResumed().getNode();
          default -> e.getNode();
        };
    String words =
        switch (e.getKindCase()) {
          case NODE_SPAWNED -> "started";
          case NODE_EXITED -> "\u2716 " + e.getNodeExited().getCause();
          case NODE_PAUSED -> "\u2016 paused";
          case NODE_RESUMED -> "resumed";
          case VOTE_CAST ->
              "vote: "
                  + (e.getVoteCast().getCandidate().equals(node)
                      ? "itself"
                      : e.getVoteCast().getCandidate());
          case ELECTION_STARTED -> "\u25c7 term " + e.getElectionStarted().getTerm();
          case LEADER_STEPPED -> "stepped down";
          case ENTRIES_TRUNCATED ->
              "\u2573 "
                  + e.getEntriesTruncated().getFirst()
                  + ".."
                  + e.getEntriesTruncated().getLast();
          default -> "\u2605 leads t" + e.getRoleChanged().getTerm();
        };
    Integer x = grid.laneX().get(node);
    if (x != null) {
      String shown = Canvas.fit(words, grid.gap() - 2);
      int at =
          Math.max(grid.clock(), Math.min(x - shown.length() / 2, body.width() - shown.length()));
      body.text(at, y, shown, EventList.ink(e));
    }
  }
}
