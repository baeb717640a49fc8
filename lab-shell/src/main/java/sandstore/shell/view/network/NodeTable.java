package sandstore.shell.view.network;

import java.util.OptionalLong;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.shell.view.Moment;
import sandstore.shell.view.NodeSymbol;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;

/** Draws a row for each node: role, term, log, and the time since the last heartbeat. */
final class NodeTable {
  private static final int BAR = 10;

  private NodeTable() {}

  /** Returns the number of rows. */
  static int draw(Canvas canvas, Moment moment, HeartbeatAges heartbeatAges) {
    ClusterView view = moment.view();
    String head = "  node   role       term  last commit applied";
    canvas.text(0, 0, head, Ink.DIM);
    boolean bars = canvas.width() >= head.length() + 1 + BAR;
    if (bars) {
      String said = canvas.width() >= head.length() + 15 ? "heard a leader" : "heard";
      canvas.text(head.length() + 1, 0, said, Ink.DIM);
    }
    int y = 1;
    for (NodeView n : view.nodes().values()) {
      row(canvas, y++, moment, n, heartbeatAges, bars ? head.length() + 1 : -1);
    }
    return y;
  }

  private static void row(
      Canvas canvas, int y, Moment moment, NodeView n, HeartbeatAges heartbeatAges, int barAt) {
    NodeSymbol nodeSymbol = NodeSymbol.of(n);
    canvas.put(0, y, nodeSymbol.glyph, nodeSymbol.ink);
    canvas.fitted(2, y, n.id().name(), 6, nodeSymbol.ink);
    canvas.fitted(9, y, NodeSymbol.word(n), 10, nodeSymbol.ink);
    canvas.textTo(24, y, String.valueOf(n.term()), Ink.term(n.term()));
    boolean behind = n.alive() && n.term() < moment.view().term();
    if (behind) {
      canvas.put(24, y, '<', Ink.WARN);
    }
    canvas.textTo(30, y, String.valueOf(n.lastIndex()), Ink.PLAIN);
    canvas.textTo(37, y, String.valueOf(n.commitIndex()), Ink.PLAIN);
    canvas.textTo(45, y, String.valueOf(n.appliedIndex()), Ink.PLAIN);
    if (barAt < 0) {
      return;
    }
    int room = canvas.width() - barAt;
    if (HeartbeatAges.waits(n)) {
      OptionalLong age = heartbeatAges.ageMillis(moment, n);
      long timeout = n.electionTimeoutMillis();
      HeartbeatAges.bar(canvas, barAt, y, BAR, age.orElse(2 * timeout), timeout);
      String ms = age.isPresent() ? age.getAsLong() + " ms" : "too long";
      if (room >= BAR + 1 + ms.length()) {
        canvas.text(barAt + BAR + 1, y, ms, Ink.DIM);
      }
    } else {
      String says = n.leads() ? "leads" : n.exitCause().isEmpty() ? nodeSymbol.word : n.exitCause();
      canvas.fitted(barAt, y, says, room, Ink.DIM);
    }
  }
}
