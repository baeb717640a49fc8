package sandstore.shell.view.network;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import sandstore.lab.event.LabEvent;
import sandstore.lab.view.NodeView;
import sandstore.proto.Event;
import sandstore.shell.view.Moment;
import sandstore.shell.view.NodeSymbol;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.ViewOptions.Flag;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;
import sandstore.wire.NodeId;

/**
 * A space-time diagram. It chooses the events that get a row and the column of each lane, and then
 * draws them.
 */
final class Diagram {
  private static final long REACH_MILLIS = 60_000;
  private static final int REACH = 6_000;
  private static final int NARROWEST = 6;

  /**
   * The lab can get the arrival of a message before its departure. The nodes share a monotonic
   * clock.
   */
  static final Comparator<LabEvent> BY_TIME =
      Comparator.<LabEvent>comparingLong(e -> e.event().getNanos())
          .thenComparingLong(LabEvent::order);

  private final Moment moment;
  private final ViewOptions options;
  private final TreeMap<Long, LabEvent> points = new TreeMap<>();
  private final List<RpcCall> calls = new ArrayList<>();

  Diagram(Moment moment, ViewOptions options) {
    this.moment = moment;
    this.options = options;
  }

  /**
   * Rows and columns of the diagram.
   *
   * @param laneX column of each lane, by name, from left to right
   * @param rowOf row of each event, by its order
   * @param gap columns between two lanes
   */
  record Grid(Map<String, Integer> laneX, Map<Long, Integer> rowOf, int gap) {
    /** Columns at the left for the time. */
    static final int CLOCK = 10;

    @Nullable Integer row(@Nullable LabEvent e) {
      return e == null ? null : rowOf.get(e.order());
    }
  }

  void draw(Canvas canvas) {
    collect();
    if (moment.view().nodes().size() >= LinkMatrix.MIN_NODES) {
      new CallRows(moment, calls, points.values()).draw(canvas, laneNames(), options.down());
      return;
    }
    Grid grid = lanes(canvas, rows(points.values(), canvas.height() - 1, options.down()));
    if (grid.rowOf().isEmpty()) {
      canvas.text(Grid.CLOCK, 2, "only heartbeats were sent recently; b shows them", Ink.DIM);
    }
    Canvas body = canvas.rows(1, canvas.height() - 1);
    new LaneLines(moment, grid, points).draw(body);
    LabelLayer labels = new LabelLayer();
    calls.forEach(new CallArrows(body, labels, grid)::draw);
    DiagramEvents.draw(labels, body.width(), grid, points.values());
    labels.draw(body);
  }

  private void collect() {
    List<LabEvent> events = moment.recent(REACH_MILLIS, REACH);
    for (RpcCall call : RpcCall.in(events)) {
      boolean held = call.requestWait != null || call.replyWait != null;
      boolean single = held || call.sent != null || call.received != null;
      boolean hidden =
          call.from.equals(call.to)
              || call.kind.equals("MemberHeartbeat")
              || RpcCall.isHeartbeat(call.kind) && !options.has(Flag.ROUTINE);
      if (single && !hidden) {
        calls.add(call);
        point(call.requestWait);
        point(call.replyWait);
        point(call.sent);
        point(call.received);
        point(call.ended);
      }
    }
    Set<String> callers = calls.stream().map(call -> call.from).collect(Collectors.toSet());
    for (LabEvent at : events) {
      Event e = at.event();
      if (DiagramEvents.label(e) != null
          || (DiagramEvents.outcome(e) != null && callers.contains(e.getNode()))) {
        point(at);
      }
    }
  }

  private void point(RpcCall.@Nullable Wait wait) {
    if (wait != null) {
      point(wait.since);
    }
  }

  private void point(@Nullable LabEvent e) {
    if (e != null) {
      points.put(e.order(), e);
    }
  }

  private Set<String> laneNames() {
    Set<String> names =
        new TreeSet<>(Comparator.comparingInt(Diagram::rank).thenComparing(name -> name));
    moment.view().nodes().keySet().forEach(n -> names.add(n.name()));
    for (RpcCall call : calls) {
      names.addAll(List.of(call.from, call.to));
    }
    if (points.values().stream().anyMatch(e -> e.event().hasRequestServed())) {
      names.add(NodeId.S3.name());
    }
    return names;
  }

  private Grid lanes(Canvas canvas, Map<Long, Integer> rowOf) {
    Map<String, Integer> laneX = new LinkedHashMap<>();
    Set<String> names = laneNames();
    int gap = Math.max(NARROWEST, (canvas.width() - Grid.CLOCK) / Math.max(1, names.size()));
    int x = Grid.CLOCK + gap / 2;
    for (String name : names) {
      laneX.put(name, x);
      NodeView n = moment.view().nodes().get(new NodeId(name));
      NodeSymbol symbol = n == null ? NodeSymbol.FOLLOWS : NodeSymbol.of(n);
      String head = n == null ? name : symbol.glyph + " " + name;
      head = Canvas.fit(head.length() < gap ? head : head.replace("node", ""), gap - 1);
      canvas.text(x - head.length() / 2, 0, head, n == null ? Ink.PLAIN : symbol.ink);
      x += gap;
    }
    return new Grid(laneX, rowOf, gap);
  }

  private static int rank(String name) {
    NodeId id = new NodeId(name);
    return id.isNode() ? id.number() : Integer.MAX_VALUE;
  }

  /** The row of each of the newest events that fit, without the last {@code up}. */
  static Map<Long, Integer> rows(Collection<LabEvent> points, int height, int up) {
    Map<Long, Integer> rowOf = new HashMap<>();
    List<Long> events = points.stream().sorted(BY_TIME).map(LabEvent::order).toList();
    int end = Math.max(Math.min(height, events.size()), events.size() - up);
    int begin = Math.max(0, end - height);
    for (int i = begin; i < end; i++) {
      rowOf.put(events.get(i), i - begin);
    }
    return rowOf;
  }
}
