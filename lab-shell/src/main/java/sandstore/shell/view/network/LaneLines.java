package sandstore.shell.view.network;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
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
    List<LabEvent> shown =
        points.values().stream().filter(e -> grid.row(e) != null).sorted(Diagram.BY_TIME).toList();
    if (shown.isEmpty()) {
      return;
    }
    Map<String, NodeSymbol> signs = new HashMap<>();
    var orders = shown.stream().mapToLong(LabEvent::order).summaryStatistics();
    Queue<LabEvent> changes = new PriorityQueue<>(Diagram.BY_TIME);
    for (long i = orders.getMin(); i <= orders.getMax(); i++) {
      moment.timeline().event(i).ifPresent(changes::add);
    }
    var nodes = moment.timeline().viewAt(orders.getMin() - 1).nodes();
    nodes.forEach((id, n) -> signs.put(id.name(), NodeSymbol.of(n)));
    for (int y = 0; y < body.height(); y++) {
      if (y < shown.size()) {
        LabEvent e = shown.get(y);
        while (!changes.isEmpty() && Diagram.BY_TIME.compare(changes.element(), e) <= 0) {
          change(signs, changes.remove().event());
        }
        body.text(0, y, clock(e), Ink.DIM);
      }
      int row = y;
      grid.laneX().forEach((name, x) -> lane(body, x, row, signs.get(name)));
    }
  }

  /** When the event happened; when it arrived if it has no time of its own. */
  private String clock(LabEvent e) {
    long zero =
        moment
            .timeline()
            .event(moment.timeline().first())
            .map(first -> first.event().getNanos())
            .orElse(0L);
    return zero == 0 || moment.timeline().first() > 1
        ? EventList.clock(moment, e)
        : String.format(Locale.ROOT, "%8.3f", (e.event().getNanos() - zero) / 1e9);
  }

  private static void lane(Canvas body, int x, int y, @Nullable NodeSymbol symbol) {
    switch (symbol == null ? NodeSymbol.FOLLOWS : symbol) {
      case LEADS -> body.put(x, y, '┃', Ink.LEADER);
      case CAMPAIGNS -> body.put(x, y, '┆', Ink.WARN);
      case PAUSED, UNREACHABLE -> body.put(x, y, '┊', Ink.WARN);
      case GONE -> body.put(x, y, ' ', Ink.PLAIN);
      default -> body.put(x, y, '│', Ink.FRAME);
    }
  }

  private static void change(Map<String, NodeSymbol> signs, Event e) {
    switch (e.getKindCase()) {
      case NODE_EXITED -> signs.put(e.getNodeExited().getNode(), NodeSymbol.GONE);
      case NODE_PAUSED -> signs.put(e.getNodePaused().getNode(), NodeSymbol.PAUSED);
      case NODE_RESUMED -> signs.put(e.getNodeResumed().getNode(), NodeSymbol.FOLLOWS);
      case NODE_REACHABILITY ->
          signs.put(
              e.getNodeReachability().getNode(),
              e.getNodeReachability().getReachable() ? NodeSymbol.FOLLOWS : NodeSymbol.UNREACHABLE);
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
