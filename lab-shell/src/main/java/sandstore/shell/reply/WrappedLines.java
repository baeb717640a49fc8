package sandstore.shell.reply;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jline.utils.WCWidth;
import sandstore.lab.reply.Style;
import sandstore.lab.reply.WordWrap;

/** Chooses the indentation with which {@link WordWrap} continues lines in a terminal. Pure. */
public final class WrappedLines {
  /** A first column with the gap after it. The next lines are indented to the same column. */
  private static final Pattern COLUMN = Pattern.compile(" *\\S+(?: \\S+)* {2,}");

  /** An error is a sentence, also when it stands next to a table. */
  private static final Pattern ERROR = Pattern.compile(" *(failed|refused|unknown): ");

  private static final int INDENT = 2;
  private static final WordWrap WRAP = new WordWrap(WCWidth::wcwidth);

  private WrappedLines() {}

  /**
   * Lines of at most this width. A wider word is cut. A line that fits is not changed.
   *
   * @param text one line, which may have styles
   */
  public static List<String> lines(String text, int columns) {
    return lines(List.of(text), columns);
  }

  /**
   * Wraps each line. A table becomes a {@link NarrowTable} if it can; otherwise its rows continue
   * in the same column.
   */
  public static List<String> lines(List<String> reply, int columns) {
    List<String> texts = NarrowTable.fit(reply, columns);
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
      lines.addAll(WRAP.lines(texts.get(i), columns, indent));
    }
    return lines;
  }

  /** A row that fills its first column has no wide gap, so its neighbour shows the column. */
  private static void shareColumn(List<String> rows, int[] starts, int from, int to) {
    String row = rows.get(to);
    if (starts[to] == 0
        && row.startsWith(" ")
        && !ERROR.matcher(row).lookingAt()
        && rows.get(from).startsWith(" ")
        && row.startsWith(" ", starts[from] - 1)) {
      starts[to] = starts[from];
    }
  }

  /** Where the second column starts; 0 if there is none in the first third of the width. */
  private static int secondColumn(String plain, int columns) {
    Matcher column = COLUMN.matcher(plain).region(0, Math.min(plain.length(), columns / 3 + 1));
    return column.lookingAt() && column.end() <= columns / 3 ? column.end() : 0;
  }
}
