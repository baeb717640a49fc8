package sandstore.shell.reply;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jline.utils.AttributedString;
import sandstore.lab.reply.Style;

/** Breaks lines that are wider than the terminal, between words. Pure. */
public final class WrappedLines {
  /** A first column with the gap after it. The next lines are indented to the same column. */
  private static final Pattern COLUMN = Pattern.compile(" *\\S+(?: \\S+)* {2,}");

  private static final int INDENT = 2;

  private WrappedLines() {}

  /**
   * Lines of at most this width. A wider word is cut. A line that fits is not changed.
   *
   * @param text one line, which may have styles
   */
  public static List<String> lines(String text, int columns) {
    return lines(List.of(text), columns);
  }

  /** Wraps each line. The rows of an indented table continue in the same column. */
  public static List<String> lines(List<String> texts, int columns) {
    List<String> plain = texts.stream().map(Style::strip).toList();
    int[] starts = plain.stream().mapToInt(line -> secondColumn(line, columns)).toArray();
    for (int i = 1; i < starts.length; i++) {
      shareColumn(plain, starts, i - 1, i);
    }
    for (int i = starts.length - 1; i > 0; i--) {
      shareColumn(plain, starts, i, i - 1);
    }
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < starts.length; i++) {
      int indent = starts[i] > 0 ? starts[i] : Math.min(INDENT, columns / 3);
      lines.addAll(wrap(texts.get(i), " ".repeat(indent), columns));
    }
    return lines;
  }

  /** A row that fills its first column has no wide gap, so its neighbour shows the column. */
  private static void shareColumn(List<String> rows, int[] starts, int from, int to) {
    String row = rows.get(to);
    if (starts[to] == 0
        && row.startsWith(" ")
        && rows.get(from).startsWith(" ")
        && row.startsWith(" ", starts[from] - 1)) {
      starts[to] = starts[from];
    }
  }

  private static List<String> wrap(String text, String indent, int columns) {
    AttributedString rest = AttributedString.fromAnsi(text);
    if (rest.columnLength() <= columns) {
      return List.of(text);
    }
    List<String> lines = new ArrayList<>();
    while (rest.columnLength() > freeColumns(lines, indent, columns)) {
      AttributedString fitting = rest.columnSubSequence(0, freeColumns(lines, indent, columns));
      int end = breakAt(rest.toString(), fitting.length(), lines.isEmpty() ? indent.length() : 0);
      lines.add((lines.isEmpty() ? "" : indent) + rest.subSequence(0, end).toAnsi());
      int next = end;
      while (next < rest.length() && rest.charAt(next) == ' ') {
        next++;
      }
      rest = rest.subSequence(next, rest.length());
    }
    if (rest.length() > 0) {
      lines.add(indent + rest.toAnsi());
    }
    return lines;
  }

  private static int freeColumns(List<String> lines, String indent, int columns) {
    return lines.isEmpty() ? columns : columns - indent.length();
  }

  /** The last space that leaves text on this line; else the end of the room. */
  private static int breakAt(String text, int fitting, int least) {
    int space = text.lastIndexOf(' ', fitting);
    while (splitsCommand(text, space) && text.lastIndexOf(' ', space - 1) > least + INDENT) {
      space = text.lastIndexOf(' ', space - 1);
    }
    int end = space;
    while (end > least && text.charAt(end - 1) == ' ') {
      end--;
    }
    return space > least && end > least ? end : Math.max(1, fitting);
  }

  /** Whether this space stands before a last {@code &}, or between an option and a word. */
  private static boolean splitsCommand(String text, int space) {
    return space > 0
        && (text.substring(space).equals(" &")
            || (text.startsWith("--", text.lastIndexOf(' ', space - 1) + 1)
                && !text.startsWith("-", space + 1)));
  }

  /** Where the second column starts; 0 if there is none in the first third of the width. */
  private static int secondColumn(String plain, int columns) {
    Matcher column = COLUMN.matcher(plain).region(0, Math.min(plain.length(), columns / 3 + 1));
    return column.lookingAt() && column.end() <= columns / 3 ? column.end() : 0;
  }
}
