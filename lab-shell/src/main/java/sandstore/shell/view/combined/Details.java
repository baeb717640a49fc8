// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import com.google.common.collect.Lists;
import com.google.common.primitives.Ints;
import java.util.List;
import sandstore.lab.reply.Style;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Glyphs;
import sandstore.shell.view.draw.Ink;

/**
 * What the pane Details says about one object: labelled facts in columns, and sentences below them.
 *
 * @param subject the name of the object, for the heading
 */
record Details(String subject, List<Detail> facts, List<String> sentences) {
  private static final int GAP = 2;

  /** One fact. */
  record Detail(String label, String value, Ink ink) {
    Detail(String label, Object value) {
      this(label, value.toString(), Ink.PLAIN);
    }
  }

  /** Details that have no labelled facts. */
  static Details of(String subject, String sentence) {
    return new Details(subject, List.of(), List.of(sentence));
  }

  /** The fewest rows of this width that show everything. */
  int rows(int width) {
    return factRows(width) + lines(width).size();
  }

  private int factRows(int width) {
    int rows = Math.min(1, facts.size());
    while (rows < facts.size() && columnsWidth(rows) > width - 1) {
      rows++;
    }
    return rows;
  }

  private int columnsWidth(int rows) {
    return Lists.partition(facts, rows).stream().mapToInt(column -> width(column) + GAP).sum()
        - GAP;
  }

  private static int labelWidth(List<Detail> column) {
    return column.stream().mapToInt(fact -> fact.label.length() + 1).reduce(0, Math::max);
  }

  private static int width(List<Detail> column) {
    return labelWidth(column)
        + column.stream().mapToInt(fact -> Glyphs.width(fact.value)).reduce(0, Math::max);
  }

  private List<String> lines(int width) {
    return sentences.stream()
        .flatMap(sentence -> Canvas.wrap(Style.sanitize(sentence), width - 2).stream())
        .toList();
  }

  /** If the rows are too few, the facts come first, and the cut ends with an ellipsis. */
  void draw(Canvas canvas) {
    List<String> lines = lines(canvas.width());
    int roomy = Math.min(Math.min(3, facts.size()), canvas.height() - lines.size());
    int rows = Math.min(canvas.height(), Math.max(factRows(canvas.width()), roomy));
    if (rows > 0) {
      drawFacts(canvas, rows);
    }
    drawLines(canvas.rows(rows, canvas.height()), lines, Ink.PLAIN);
  }

  private void drawFacts(Canvas canvas, int rows) {
    List<List<Detail>> columns = Lists.partition(facts, rows);
    int spare = (canvas.width() - 1 - columnsWidth(rows)) / columns.size();
    int x = 1;
    for (List<Detail> column : columns) {
      int values = x + labelWidth(column);
      for (int y = 0; y < column.size() && values < canvas.width(); y++) {
        Detail fact = column.get(y);
        canvas.text(x, y, fact.label, Ink.DIM);
        canvas.fitted(values, y, Style.sanitize(fact.value), canvas.width() - values, fact.ink);
      }
      x += width(column) + GAP + Ints.constrainToRange(spare, 0, 2 * GAP);
    }
  }

  /** The last row gets all lines that are left, so a cut ends with an ellipsis. */
  static void drawLines(Canvas canvas, List<String> lines, Ink ink) {
    for (int y = 0; y < Math.min(lines.size(), canvas.height()); y++) {
      String line =
          y + 1 < canvas.height() ? lines.get(y) : String.join(" ", lines.subList(y, lines.size()));
      canvas.fitted(1, y, line, canvas.width() - 2, ink);
    }
  }
}
