package sandstore.lessons.page;

import java.util.ArrayList;
import java.util.List;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.node.Node;
import sandstore.lab.reply.Style;

/** Lays out a table. Each column is as wide as its widest cell; only the last column wraps. */
final class MarkdownTable {
  private static final String GAP = "  ";
  private static final int NARROWEST = 12;

  private MarkdownTable() {}

  static List<String> lines(TableBlock table, int width) {
    List<List<String>> rows = new ArrayList<>();
    for (Node section = table.getFirstChild(); section != null; section = section.getNext()) {
      for (Node row = section.getFirstChild(); row != null; row = row.getNext()) {
        rows.add(cells(row));
      }
    }
    int columns = rows.stream().mapToInt(List::size).max().orElse(0);
    List<String> lines = new ArrayList<>();
    int[] widths = new int[columns];
    for (List<String> row : rows) {
      for (int c = 0; c < row.size(); c++) {
        widths[c] = Math.max(widths[c], length(row.get(c)));
      }
    }
    for (List<String> row : rows) {
      lines.addAll(row(row, widths, width));
    }
    return lines;
  }

  private static List<String> cells(Node row) {
    List<String> cells = new ArrayList<>();
    for (Node cell = row.getFirstChild(); cell != null; cell = cell.getNext()) {
      boolean head = cell instanceof TableCell c && c.isHeader();
      cells.add(MarkdownText.inline(cell, head));
    }
    return cells;
  }

  private static List<String> row(List<String> row, int[] widths, int width) {
    StringBuilder line = new StringBuilder("  ");
    int column = 2;
    for (int c = 0; c + 1 < row.size(); c++) {
      String cell = String.join("", MarkdownText.wrap(row.get(c), Integer.MAX_VALUE));
      line.append(cell).append(" ".repeat(Math.max(0, widths[c] - length(cell)))).append(GAP);
      column += widths[c] + GAP.length();
    }
    List<String> last =
        row.isEmpty()
            ? List.of()
            : MarkdownText.wrap(row.get(row.size() - 1), Math.max(NARROWEST, width - column));
    List<String> lines = new ArrayList<>();
    lines.add(line + (last.isEmpty() ? "" : last.get(0)));
    for (int i = 1; i < last.size(); i++) {
      lines.add(" ".repeat(column) + last.get(i));
    }
    return lines;
  }

  private static int length(String styled) {
    return Style.strip(styled).length();
  }
}
