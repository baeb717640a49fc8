package sandstore.shell.view.network;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import sandstore.lab.event.LabEvent;
import sandstore.lab.view.ClusterView;
import sandstore.proto.Event;
import sandstore.proto.Role;
import sandstore.shell.view.Moment;
import sandstore.shell.view.NodeSymbol;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.events.EventList;

/**
 * Draws the lanes of a space-time diagram. Each row shows the state of the nodes at that time.
 *
 * @param points events that may have a row, by their order
 */
record LaneLines(Moment moment, Diagram.Grid grid, Map<Long, LabEvent> points) {

  void draw(Canvas body) {
    List<Long> shown = grid.rowOf().keySet().stream().sorted().toList();
    if (shown.isEmpty()) {
      return;
    }
    Map<String, NodeSymbol> signs = new HashMap<>();
    long done = shown.get(0) - 1;
    var nodes = moment.timeline().viewAt(done).nodes();
    nodes.forEach((id, n) -> signs.put(id.name(), NodeSymbol.of(n)));
    for (int y = 0; y < body.height(); y++) {
      if (y < shown.size()) {
        long upTo = shown.get(y);
        for (long i = done + 1; i <= upTo; i++) {
          moment.timeline().event(i).ifPresent(e -> change(signs, e.event()));
        }
        done = upTo;
        LabEvent e = points.get(upTo);
        if (e != null) {
          body.text(0, y, EventList.clock(moment, e), Ink.DIM);
        }
      }
      int row = y;
      grid.laneX().forEach((name, x) -> lane(body, x, row, signs.get(name)));
    }
  }

  private static void lane(Canvas body, int x, int y, @Nullable NodeSymbol symbol) {
    switch (symbol == null ? NodeSymbol.FOLLOWS : symbol) {
      case LEADS -> body.put(x, y, '┃', Ink.LEADER);
      case CAMPAIGNS -> body.put(x, y, '┆', Ink.WARN);
      case PAUSED -> body.put(x, y, '┊', Ink.WARN);
      case GONE -> body.put(x, y, ' ', Ink.PLAIN);
      default -> body.put(x, y, '│', Ink.FRAME);
    }
  }

  private static void change(Map<String, NodeSymbol> signs, Event e) {
    switch (e.getKindCase()) {
      case NODE_EXITED -> signs.put(e.getNodeExited().getNode(), NodeSymbol.GONE);
      case NODE_PAUSED -> signs.put(e.getNodePaused().getNode(), NodeSymbol.PAUSED);
      case NODE_RESUMED -> signs.put(e.getNodeResumed().getNode(), NodeSymbol.FOLLOWS);
      case NODE_SPAWNED -> signs.put(e.getNodeSpawned().getNode(), NodeSymbol.STARTS);
      case ELECTION_STARTED -> signs.put(e.getNode(), NodeSymbol.CAMPAIGNS);
      case LEADER_STEPPED -> signs.put(e.getNode(), NodeSymbol.FOLLOWS);
      case ROLE_CHANGED -> signs.put(e.getNode(), symbol(e.getRoleChanged().getRole()));
      default -> {}
    }
  }

  private static NodeSymbol symbol(Role role) {
    NodeSymbol other = role == Role.CANDIDATE ? NodeSymbol.CAMPAIGNS : NodeSymbol.FOLLOWS;
    return ClusterView.leads(role) ? NodeSymbol.LEADS : other;
  }
}
