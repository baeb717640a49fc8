// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import sandstore.lab.card.CardSketch;
import sandstore.lab.view.EntryState;
import sandstore.shell.view.NodeSymbol;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;

/**
 * Draws the situation of a quiz: two nodes, the messages between them, and log entries below one
 * ruler.
 */
public final class SketchPicture {
  private static final int MAX_WIDTH = 100;
  private static final int BOX_ROWS = 5;
  private static final int OTHER_WIDTH = 15;

  private SketchPicture() {}

  /** Draws into the middle of the canvas. Eleven rows of 80 columns are enough. */
  public static void draw(Canvas whole, CardSketch sketch) {
    int rows = BOX_ROWS + 1 + sketch.logs().size();
    int gap = whole.height() > rows ? 1 : 0;
    int width = Math.min(MAX_WIDTH, whole.width() - 2);
    Canvas canvas =
        whole.part(
            (whole.width() - width) / 2,
            Math.max(0, whole.height() - 10) / 2,
            width,
            whole.height());
    int own = Math.min(30, width * 2 / 5);
    node(canvas.part(0, 0, own, BOX_ROWS), sketch.you(), true);
    node(canvas.part(width - OTHER_WIDTH, 0, OTHER_WIDTH, BOX_ROWS), sketch.other(), false);
    int y = sketch.messages().size() > 1 ? 1 : 2;
    for (CardSketch.Exchange message : sketch.messages()) {
      arrow(canvas.part(own, y, width - own - OTHER_WIDTH, 2), message);
      y += 2;
    }
    logs(canvas.rows(BOX_ROWS + gap, canvas.height()), sketch);
  }

  private static void node(Canvas box, CardSketch.Actor node, boolean played) {
    Optional<NodeSymbol> symbol =
        Stream.of(NodeSymbol.values()).filter(one -> one.word.equals(node.role())).findFirst();
    Ink ink = symbol.map(one -> one.ink).orElse(Ink.PLAIN);
    box.frame(symbol.map(one -> one.frame).orElse(Canvas.Line.SOFT), ink);
    NodeBoxes.centred(
        box,
        0,
        " "
            + symbol.map(one -> one.glyph + " ").orElse("")
            + node.name()
            + (played ? " (you) " : " "),
        played ? Ink.MARK : ink);
    Canvas inside = box.part(1, 1, box.width() - 2, box.height() - 2);
    String term = node.term() == 0 ? "" : "term " + node.term();
    int y = 0;
    for (String line :
        played ? List.of(node.role() + " in term " + node.term()) : List.of(node.role(), term)) {
      NodeBoxes.centred(inside, y++, line, Ink.STRONG);
    }
    for (String fact : node.facts()) {
      NodeBoxes.centred(inside, y++, fact, Ink.PLAIN);
    }
  }

  private static void arrow(Canvas canvas, CardSketch.Exchange message) {
    Ink ink = message.incoming() ? Ink.WARN : Ink.DIM;
    canvas.row(0, message.incoming() ? '━' : '─', ink);
    canvas.put(0, 0, message.incoming() ? '◀' : '├', ink);
    canvas.put(canvas.width() - 1, 0, message.incoming() ? '┤' : '▶', ink);
    NodeBoxes.centred(
        canvas.part(1, 0, canvas.width() - 2, 1),
        0,
        " " + message.label() + " ",
        message.incoming() ? Ink.STRONG : Ink.PLAIN);
    NodeBoxes.centred(canvas, 1, message.detail(), Ink.PLAIN);
  }

  private static void logs(Canvas canvas, CardSketch sketch) {
    int left =
        3 + sketch.logs().stream().mapToInt(log -> log.label().length()).reduce(20, Math::max);
    long highestTerm =
        sketch.logs().stream().flatMap(log -> log.terms().stream()).reduce(0L, Math::max);
    int step =
        Math.max(
            Long.toString(highestTerm).length() + 4,
            Long.toString(sketch.lastIndex()).length() + 1);
    long first =
        Math.max(sketch.firstIndex(), sketch.lastIndex() + 1 - (canvas.width() - left) / step);
    canvas.text(1, 0, "entry", Ink.DIM);
    for (long index = first; index <= sketch.lastIndex(); index++) {
      canvas.textTo(left + (int) (index - first) * step + 3, 0, Long.toString(index), Ink.DIM);
    }
    int y = 1;
    for (CardSketch.LogStrip log : sketch.logs()) {
      canvas.text(1, y, log.label(), y == 1 ? Ink.STRONG : Ink.PLAIN);
      for (long index = Math.max(first, log.first());
          index < log.first() + log.terms().size();
          index++) {
        long term = log.terms().get((int) (index - log.first()));
        EntryState state =
            term == 0
                ? EntryState.COMPACTED
                : index <= log.committed() ? EntryState.COMMITTED : EntryState.WRITTEN;
        EntryLines.cell(
            canvas.part(left + (int) (index - first) * step, y, step, 1),
            "t" + term,
            term,
            state,
            true);
      }
      y++;
    }
  }
}
