// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.reply;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jline.utils.WCWidth;
import sandstore.lab.reply.Style;

/**
 * Fits the tables of a reply into a narrow pane, so that their rows need not wrap. Pure.
 *
 * <p>A table is a run of lines whose gaps are in the same columns. First its gaps shrink. If that
 * is not enough, a table of short cells continues below, where it repeats its first column. Other
 * tables stay as they are, because their last column is a sentence that can wrap.
 */
final class NarrowTable {
  private static final Pattern GAP = Pattern.compile("\\S {2,}\\S");
  private static final Pattern STYLE_OR_CHARACTER = Pattern.compile("(\u001b\\[[0-9;]*m)|.");
  private static final int SHORT_CELL = 12;

  private record Column(int from, int to) {
    int width() {
      return to - from;
    }
  }

  private final List<String> rows;
  private final List<Column> columns = new ArrayList<>();

  private NarrowTable(List<String> rows) {
    this.rows = rows;
    BitSet filled = new BitSet();
    for (String row : rows) {
      String plain = Style.strip(row);
      for (int x = 0; x < plain.length(); x++) {
        // A single blank is part of a cell.
        if (plain.charAt(x) != ' ' || (x > 0 && filled.get(x - 1) && isText(plain, x + 1))) {
          filled.set(x);
        }
      }
    }
    for (int x = filled.nextSetBit(0); x >= 0; x = filled.nextSetBit(filled.nextClearBit(x))) {
      columns.add(new Column(x, filled.nextClearBit(x)));
    }
  }

  private static boolean isText(String plain, int x) {
    return x < plain.length() && plain.charAt(x) != ' ';
  }

  /** The same lines, with each table that is too wide made narrower if that is possible. */
  static List<String> fit(List<String> lines, int width) {
    List<String> fitted = new ArrayList<>();
    int end;
    for (int start = 0; start < lines.size(); start = end) {
      end = start + 1;
      while (end < lines.size() && isRow(lines.get(end - 1)) && isRow(lines.get(end))) {
        end++;
      }
      List<String> run = lines.subList(start, end);
      boolean tooWide = run.stream().anyMatch(row -> Style.strip(row).length() > width);
      fitted.addAll(run.size() > 1 && tooWide ? new NarrowTable(run).within(width) : run);
    }
    return fitted;
  }

  /** In a row, each character takes one column. */
  private static boolean isRow(String line) {
    String plain = Style.strip(line);
    return GAP.matcher(plain).find()
        && plain.chars().allMatch(c -> !Character.isSurrogate((char) c) && WCWidth.wcwidth(c) == 1);
  }

  private List<String> within(int width) {
    for (int gap = 2; gap > 0; gap--) {
      if (width(columns, gap) <= width) {
        return only(columns, gap);
      }
    }
    if (width < 2 * SHORT_CELL + 2 || columns.stream().anyMatch(c -> c.width() > SHORT_CELL)) {
      return rows;
    }
    List<String> parts = new ArrayList<>();
    int next = 1;
    while (next < columns.size()) {
      List<Column> part = new ArrayList<>(columns.subList(0, 1));
      while (next < columns.size() && width(part, 2) + 2 + columns.get(next).width() <= width) {
        part.add(columns.get(next++));
      }
      parts.addAll(only(part, 2));
    }
    return parts;
  }

  private static int width(List<Column> columns, int gap) {
    return columns.stream().mapToInt(column -> column.width() + gap).sum() - gap;
  }

  /** The rows with these columns, and with all their styles. */
  private List<String> only(List<Column> shown, int gap) {
    BitSet kept = new BitSet();
    for (Column column : shown) {
      kept.set(column.from(), column.to());
      int blanks = column.equals(shown.get(shown.size() - 1)) ? 0 : gap;
      int next = columns.indexOf(column) + 1;
      int room = next < columns.size() ? columns.get(next).from() - column.to() : 0;
      kept.set(column.to(), column.to() + Math.min(blanks, room));
    }
    return rows.stream().map(row -> keep(row, kept)).toList();
  }

  private static String keep(String row, BitSet kept) {
    StringBuilder text = new StringBuilder();
    Matcher part = STYLE_OR_CHARACTER.matcher(row);
    int x = 0;
    while (part.find()) {
      if (part.group(1) != null || kept.get(x++)) {
        text.append(part.group());
      }
    }
    return text.toString().stripTrailing();
  }
}
