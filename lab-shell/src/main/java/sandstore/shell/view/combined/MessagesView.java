// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import com.google.auto.service.AutoService;
import java.util.List;
import java.util.Locale;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.LegendEntry;
import sandstore.shell.view.Moment;
import sandstore.shell.view.NodeSymbol;
import sandstore.shell.view.View;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.ViewOptions.Flag;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.network.RpcCall;
import sandstore.shell.view.sequence.SequenceRow;
import sandstore.wire.NodeId;

/** The sequence diagram of the first view on the whole screen, with the time of each row. */
@AutoService(View.class)
public final class MessagesView implements View {
  private static final int REACH = 6_000;
  private static final int TIME_COLUMNS = 8;

  @Override
  public Info info() {
    return new Info(
        "messages", 3, "each message, from sender to receiver", "up down: select  b: heartbeats");
  }

  @Override
  public ViewOptions press(ViewOptions options, KeyPress key, Moment moment) {
    int up = key.rowsUp(1, SelectionKeys.PAGE);
    return up == 0
        ? options
        : options.select(new SelectionKeys(PictureContent.at(moment, options)).amongMessages(-up));
  }

  @Override
  public List<LegendEntry> legend() {
    return List.of(
        new LegendEntry("3.250", "seconds since the first event; time runs down"),
        new LegendEntry("├──▶ ◀╌╌┤", "a request, and a reply; each stands where it arrived"),
        new LegendEntry("╳ ‖ …", "it ends short: lost, held, not known to have arrived"),
        new LegendEntry("│ ┃ ┆ ┊", "the node runs, leads, is a candidate, is paused"),
        new LegendEntry("◷ ◇ ★", "a timeout; it becomes a candidate; it becomes the leader"),
        new LegendEntry("✔ ✘", "a vote, a commit or a client's OK; a failed operation"),
        new LegendEntry("▲ △ ║", "a fault begins; it ends; the wall of a partition"),
        new LegendEntry("↑ ↓", "a cause, and an effect, of the selected row"),
        new LegendEntry("⋯", "rows are left out, or only routine messages were sent"),
        new LegendEntry("×5", "these rows came five times in succession"),
        new LegendEntry("t3", "term 3"),
        new LegendEntry("yes no", "a vote that was granted, refused"),
        new LegendEntry("ok refused", "the follower has the entries; they do not fit its log"),
        new LegendEntry("✔ rank 1", "chosen by the chunk's hash; other words say why not"),
        new LegendEntry("id node1.3", "the name of a held message, for deliver and drop"),
        new LegendEntry("r7 200", "the S3 server answered request r7; see why request r7"),
        new LegendEntry("Stat", "with b: a client asks whether a path exists"),
        new LegendEntry("StatChunks", "with b: the leader checks that a node has the chunks"),
        new LegendEntry(
            "ReportLatencies", "how fast nodes answered; Report, a node's list of chunks"),
        new LegendEntry("Vouch", "with b: a node that starts asks whether it has lost data"));
  }

  @Override
  public void draw(Canvas canvas, Moment moment, ViewOptions options) {
    PictureContent content = PictureContent.at(moment, options);
    Canvas inside =
        canvas.panel("Messages" + (options.has(Flag.ROUTINE) ? "" : ", without heartbeats"));
    NodeColumns columns = new NodeColumns(moment, inside.width() - TIME_COLUMNS);
    DetailsPane details = new DetailsPane(content, inside.width());
    int below =
        content.sequence().find(options.selection()).isEmpty()
            ? 0
            : Math.min(details.rows(inside.width()), inside.height() / 3);
    Canvas diagram = inside.part(TIME_COLUMNS, 0, inside.width(), inside.height() - below);
    heads(diagram.rows(0, 1), moment, columns);
    new MessagePane(content, columns)
        .draw(diagram.rows(1, diagram.height()), (row, y) -> time(inside, y + 1, row, moment));
    details.draw(inside.rows(diagram.height(), below));
  }

  private static void time(Canvas canvas, int y, SequenceRow row, Moment moment) {
    if (row.kind() != SequenceRow.Kind.FOLD) {
      double seconds = Math.max(0, row.at() - moment.timeline().originNanos()) / 1e9;
      canvas.textTo(TIME_COLUMNS, y, String.format(Locale.ROOT, "%.3f", seconds), Ink.DIM);
    }
  }

  private static void heads(Canvas line, Moment moment, NodeColumns columns) {
    line.text(NodeColumns.CLIENT - 2, 0, NodeId.CLIENT.name(), Ink.STRONG);
    if (columns.processes.contains(NodeId.S3)) {
      line.text(columns.middle(NodeId.S3), 0, NodeId.S3.name(), Ink.STRONG);
    }
    for (NodeId node : columns.nodes) {
      NodeSymbol symbol = NodeSymbol.of(moment.view().node(node).orElseThrow());
      String name = symbol.glyph + " " + node;
      if (name.length() >= columns.width) {
        name = (columns.width > 3 ? String.valueOf(symbol.glyph) : "") + node.number();
      }
      line.text(columns.middle(node) - (name.length() - 1) / 2, 0, name, symbol.ink);
    }
  }

  @Override
  public List<String> describe(Moment moment) {
    List<String> lines = moment.sentences(20, REACH, e -> RpcCall.notable(e.event()));
    return lines.isEmpty() ? List.of("Only heartbeats were sent recently.") : lines;
  }
}
