package sandstore.shell.view.screen;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import sandstore.lab.SidePanel;
import sandstore.lab.SidePanel.Kind;
import sandstore.lab.reply.Style;
import sandstore.lessons.page.MarkdownText;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;

/** Draws a lesson beside a view: the present screen, with its checks. Pure. */
final class LessonPane {
  private static final Pattern STYLE = Pattern.compile("\u001b\\[([0-9;]*)m");
  private static final int MARK = 2;

  /** One line, with a mark at its left. */
  private record Row(String mark, Ink markInk, String text, Ink ink) {
    static final Row EMPTY = new Row("", Ink.PLAIN, "", Ink.PLAIN);
  }

  private LessonPane() {}

  /**
   * Draws the lesson; on a single row only its checks.
   *
   * @param up rows that the user has scrolled up from the end
   */
  static void draw(Canvas canvas, SidePanel panel, int up) {
    if (canvas.height() == 1) {
      strip(canvas, panel);
      return;
    }
    Canvas inside = canvas.panel(panel.where() + " · " + panel.title());
    List<Row> rows = rows(panel, inside.width());
    int height = inside.height();
    int last = Math.max(Math.min(rows.size(), height), rows.size() - Math.max(0, up));
    int first = Math.max(0, last - height);
    for (int y = 0; y < last - first; y++) {
      row(inside, y, rows.get(first + y));
    }
    String more =
        (first > 0 ? " [ " + first + (first == 1 ? " line above " : " lines above ") : "")
            + (last < rows.size() ? " ] " + (rows.size() - last) + " below " : "");
    if (!more.isEmpty()) {
      canvas.textTo(canvas.width() - 2, canvas.height() - 1, more, Ink.DIM);
    }
  }

  /** Draws the checks in one line, if there is no room for more. */
  static void strip(Canvas line, SidePanel panel) {
    line.row(0, ' ', Ink.PLAIN);
    String key = " z shows the lesson ";
    int x = line.text(1, 0, panel.where(), Ink.GOOD) + 2;
    int end = line.width() - key.length() - 1;
    for (SidePanel.Piece piece : panel.pieces()) {
      Row row = check(piece);
      if (row != null && x + row.text().length() + MARK < end) {
        line.text(x, 0, row.mark(), row.markInk());
        x = line.text(x + MARK, 0, row.text(), row.ink()) + 2;
      }
    }
    line.text(end, 0, key, Ink.DIM);
  }

  private static List<Row> rows(SidePanel panel, int width) {
    List<Row> rows = new ArrayList<>();
    Kind before = null;
    for (SidePanel.Piece piece : panel.pieces()) {
      boolean together = before != null && piece.kind() == before && !apart(before);
      boolean checks = before == Kind.TASK && check(piece) != null;
      boolean listed = before != null && check(piece) != null && isCheck(before);
      if (before != null && !together && !checks && !listed) {
        rows.add(Row.EMPTY);
      }
      rows(piece, width, rows);
      before = piece.kind();
    }
    return rows;
  }

  /** Whether there is an empty line between two pieces of this kind. */
  private static boolean apart(Kind kind) {
    return kind == Kind.PROSE || kind == Kind.QUESTION || kind == Kind.GRADED;
  }

  private static boolean isCheck(Kind kind) {
    return kind == Kind.TICKED || kind == Kind.OPEN || kind == Kind.BROKEN;
  }

  private static @Nullable Row check(SidePanel.Piece piece) {
    return switch (piece.kind()) {
      case TICKED -> new Row("✔", Ink.GOOD, piece.text(), Ink.GOOD);
      case OPEN -> new Row("·", Ink.DIM, piece.text(), Ink.DIM);
      case BROKEN -> new Row("✘", Ink.BAD, piece.text() + ": must not happen", Ink.BAD);
      default -> null;
    };
  }

  private static void rows(SidePanel.Piece piece, int width, List<Row> rows) {
    Row check = check(piece);
    if (check != null) {
      rows.add(check);
      return;
    }
    boolean barred = piece.kind() != Kind.PROSE && piece.kind() != Kind.ONWARD;
    String mark = piece.kind() == Kind.TYPED ? "›" : barred ? "┃" : "";
    Ink bar = bar(piece.kind());
    int room = width - (mark.isEmpty() ? 0 : MARK);
    Ink ink = piece.kind() == Kind.ONWARD ? Ink.DIM : Ink.PLAIN;
    for (String line : MarkdownText.lines(piece.text(), room + 1)) {
      rows.add(new Row(mark, bar, line, ink));
    }
  }

  private static Ink bar(Kind kind) {
    return switch (kind) {
      case LOOK, TYPED -> Ink.ACCENT;
      case QUESTION -> Ink.WARN;
      case TASK -> Ink.GOOD;
      case GRADED -> Ink.STRONG;
      default -> Ink.DIM;
    };
  }

  private static void row(Canvas canvas, int y, Row row) {
    canvas.text(0, y, row.mark(), row.markInk());
    styled(canvas, row.mark().isEmpty() ? 0 : MARK, y, row.text(), row.ink());
  }

  /** Draws text with the escape sequences of {@link Style}. */
  private static void styled(Canvas canvas, int from, int y, String text, Ink plain) {
    Matcher style = STYLE.matcher(text);
    Ink ink = plain;
    int x = from;
    int at = 0;
    while (style.find()) {
      x = canvas.text(x, y, text.substring(at, style.start()), ink);
      ink = ink(style.group(1), plain);
      at = style.end();
    }
    canvas.text(x, y, text.substring(at), ink);
  }

  private static Ink ink(String code, Ink plain) {
    return switch (code) {
      case "1" -> Ink.STRONG;
      case "2" -> Ink.DIM;
      case "31" -> Ink.BAD;
      case "32" -> Ink.GOOD;
      case "33" -> Ink.WARN;
      case "36" -> Ink.ACCENT;
      default -> plain;
    };
  }
}
