package sandstore.shell.view.screen;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Stream;
import sandstore.lab.SidePanel;
import sandstore.lab.SidePanel.Kind;
import sandstore.lessons.page.MarkdownText;
import sandstore.shell.reply.WrappedLines;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.draw.StyledText;

/** Draws a lesson beside a view: the present screen, with its checks. Pure. */
final class LessonPane {
  private static final int MARK = 2;
  private static final Set<Kind> CHECKS = Set.of(Kind.TICKED, Kind.OPEN, Kind.BROKEN);
  private static final Set<Kind> PARAGRAPHS = Set.of(Kind.PROSE, Kind.QUESTION, Kind.GRADED);

  /** One line, with a mark at its left. */
  private record Row(String mark, Ink markInk, String text, Ink ink) {
    static final Row EMPTY = new Row("", Ink.PLAIN, "", Ink.PLAIN);
  }

  private LessonPane() {}

  /**
   * Draws the lesson; on a single row only its checks.
   *
   * @param options say how many rows the user has scrolled up from the end. The closing text of a
   *     lesson is shown from its beginning, and a negative number scrolls down from there
   * @param alone the lesson hides the picture
   */
  static void draw(Canvas canvas, SidePanel panel, ViewOptions options, boolean alone) {
    // An open command line gets all keys.
    String escape = options.mode() == ViewOptions.Mode.COMMANDING ? "Esc, then " : "";
    if (canvas.height() == 1) {
      strip(canvas, panel, escape);
      return;
    }
    String title = panel.position() + " · " + panel.title();
    boolean fits = title.length() + 6 <= canvas.width();
    Canvas inside = canvas.panel(fits ? title : panel.position());
    List<Row> rows = rows(panel.pieces(), inside.width());
    if (!fits) {
      rows.add(0, new Row("", Ink.PLAIN, Canvas.fit(panel.title(), inside.width()), Ink.TITLE));
    }
    int height = inside.height();
    int closing = rows(panel.closing(), inside.width()).size();
    int end = rows.size() - Math.max(0, closing - height);
    int last =
        Math.max(Math.min(rows.size(), height), Math.min(rows.size(), end - options.paneUp()));
    int first = Math.max(0, last - height);
    for (int y = 0; y < last - first; y++) {
      row(inside, y, rows.get(first + y));
    }
    StringJoiner keys = new StringJoiner("; ");
    if (alone) {
      keys.add("z shows the picture");
    }
    if (rows.size() > height) {
      int below = rows.size() - last;
      String hidden =
          escape.isEmpty() ? first + " above, " + below + " below" : (first + below) + " more";
      keys.add("[ and ] scroll: " + hidden);
    }
    if (keys.length() > 0) {
      canvas.footer(escape + keys);
    }
  }

  /** Draws the checks in one line, if there is no room for more. */
  private static void strip(Canvas line, SidePanel panel, String escape) {
    line.row(0, ' ', Ink.PLAIN);
    boolean graded = panel.pieces().stream().anyMatch(p -> p.kind() == Kind.GRADED);
    String key = " " + escape + (graded ? "z shows your result " : "z shows the lesson ");
    int x = line.text(1, 0, panel.position(), Ink.GOOD) + 2;
    int end = line.width() - key.length() - 1;
    Stream<SidePanel.Piece> pieces = panel.pieces().stream().filter(p -> CHECKS.contains(p.kind()));
    List<Row> checks = new ArrayList<>(pieces.map(LessonPane::marked).toList());
    if (x + checks.stream().mapToInt(row -> row.text().length() + MARK + 2).sum() > end + 2) {
      // Broken checks come first, then open ones.
      checks.sort(
          Comparator.comparingInt(row -> row.ink() == Ink.BAD ? 0 : row.ink() == Ink.GOOD ? 2 : 1));
    }
    if (panel.suggestion().equals("next")) {
      checks = List.of(new Row("✔", Ink.GOOD, "done; type :next to continue", Ink.GOOD));
    }
    if (panel.suggestion().equals("lesson reset")) {
      checks = List.of(new Row("✘", Ink.BAD, "type :lesson reset", Ink.BAD));
    }
    for (int i = 0; i < checks.size(); i++) {
      Row row = checks.get(i);
      if (i > 0 && x + MARK + row.text().length() > end) {
        line.fitted(x, 0, "…", end - x, Ink.DIM); // half a name would mislead
        break;
      }
      x = line.fitted(x, 0, row.mark() + " " + row.text(), end - x, row.ink()) + 2;
    }
    line.text(end, 0, key, graded ? Ink.WARN : Ink.DIM);
  }

  private static List<Row> rows(List<SidePanel.Piece> pieces, int width) {
    List<Row> rows = new ArrayList<>();
    Kind before = null;
    for (SidePanel.Piece piece : pieces) {
      if (before != null && needsBlankLine(before, piece.kind())) {
        rows.add(Row.EMPTY);
      }
      wrap(marked(piece), width, rows);
      before = piece.kind();
    }
    return rows;
  }

  /** Whether there is an empty line between two pieces. Checks stay with their task. */
  private static boolean needsBlankLine(Kind above, Kind below) {
    return CHECKS.contains(below)
        ? above != Kind.TASK && !CHECKS.contains(above)
        : above != below || PARAGRAPHS.contains(below);
  }

  /** The piece with its mark, before it is wrapped. */
  private static Row marked(SidePanel.Piece piece) {
    String text = piece.text();
    return switch (piece.kind()) {
      case TICKED -> new Row("✔", Ink.GOOD, text, Ink.GOOD);
      case OPEN -> new Row("□", Ink.DIM, text, Ink.DIM);
      case BROKEN -> new Row("✘", Ink.BAD, text + ": must not happen", Ink.BAD);
      case PROSE -> new Row("", Ink.DIM, text, Ink.PLAIN);
      case ONWARD -> new Row("", Ink.DIM, text.replaceAll("`(\\w+)`", "`:$1`"), Ink.DIM);
      case TYPED -> new Row("›", Ink.ACCENT, text, Ink.PLAIN);
      case LOOK -> new Row("┃", Ink.ACCENT, text, Ink.PLAIN);
      case QUESTION -> new Row("┃", Ink.WARN, text, Ink.PLAIN);
      case TASK -> new Row("┃", Ink.GOOD, text, Ink.PLAIN);
      case GRADED -> new Row("┃", Ink.STRONG, text, Ink.PLAIN);
      case HINT -> new Row("┃", Ink.DIM, "hint: " + text, Ink.PLAIN);
    };
  }

  private static void wrap(Row row, int width, List<Row> rows) {
    int room = Math.max(MARK, width - (row.mark().isEmpty() ? 0 : MARK));
    String mark = row.mark();
    for (String line : MarkdownText.lines(row.text(), room + 1)) {
      // Markdown does not wrap a block of code, even if that is wider than the pane.
      for (String part : WrappedLines.lines(line, room)) {
        rows.add(new Row(mark, row.markInk(), part, row.ink()));
        mark = mark.replace('›', ' '); // a wrapped command is one command
      }
    }
  }

  private static void row(Canvas canvas, int y, Row row) {
    canvas.text(0, y, row.mark(), row.markInk());
    StyledText.draw(canvas, row.mark().isEmpty() ? 0 : MARK, y, row.text(), row.ink());
  }
}
