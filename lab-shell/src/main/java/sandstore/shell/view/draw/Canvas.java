package sandstore.shell.view.draw;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jline.utils.WCWidth;
import org.jspecify.annotations.Nullable;
import sandstore.lab.reply.WordWrap;

/**
 * A rectangle of cells, each with a character ({@link Glyphs}) and an {@link Ink}; or a part of
 * another canvas, which cuts everything outside of it. Views draw only on canvases, so that a test,
 * a terminal and a picture show the same.
 */
public final class Canvas {
  private static final Ink[] INKS = Ink.values();
  private static final char BRAILLE = '\u2800';

  private final String[] cells;
  private final byte[] inks;
  private final @Nullable ClickTarget[] targets;
  private final List<String> overprints;
  private final int stride;
  private final int left;
  private final int top;
  private final int width;
  private final int height;

  public Canvas(int width, int height) {
    this(
        new String[width * height],
        new byte[width * height],
        new ClickTarget[width * height],
        new ArrayList<>(),
        width,
        0,
        0,
        width,
        height);
    Arrays.fill(cells, " ");
  }

  private Canvas(
      String[] cells,
      byte[] inks,
      @Nullable ClickTarget[] targets,
      List<String> overprints,
      int stride,
      int left,
      int top,
      int width,
      int height) {
    this.cells = cells;
    this.inks = inks;
    this.targets = targets;
    this.overprints = overprints;
    this.stride = stride;
    this.left = left;
    this.top = top;
    this.width = width;
    this.height = height;
  }

  public int width() {
    return width;
  }

  public int height() {
    return height;
  }

  /** A part of this canvas. */
  public Canvas part(int x, int y, int w, int h) {
    int fromX = Math.max(0, Math.min(x, width));
    int fromY = Math.max(0, Math.min(y, height));
    int toX = Math.max(fromX, Math.min(x + w, width));
    int toY = Math.max(fromY, Math.min(y + h, height));
    return new Canvas(
        cells,
        inks,
        targets,
        overprints,
        stride,
        left + fromX,
        top + fromY,
        toX - fromX,
        toY - fromY);
  }

  /** A part with the whole width. */
  public Canvas rows(int y, int count) {
    return part(0, y, width, count);
  }

  public void put(int x, int y, char c, Ink ink) {
    put(x, y, String.valueOf(c), ink);
  }

  /** Sets a cell. If it was half of a wide character, the other half is cleared. */
  private void put(int x, int y, String cell, Ink ink) {
    if (!contains(x, y)) {
      return;
    }
    int at = at(x, y);
    if (!cell.equals(Glyphs.COVERED)) {
      if (cells[at].equals(Glyphs.COVERED) && at > 0) {
        cells[at - 1] = " ";
      }
      if (at + 1 < cells.length && cells[at + 1].equals(Glyphs.COVERED)) {
        cells[at + 1] = " ";
      }
    }
    cells[at] = cell;
    inks[at] = (byte) ink.ordinal();
  }

  private int at(int x, int y) {
    return (top + y) * stride + left + x;
  }

  /** The character of a cell, with its combining marks; empty after a wide character. */
  public String cellAt(int x, int y) {
    return cells[at(x, y)];
  }

  public Ink inkAt(int x, int y) {
    return INKS[inks[at(x, y)]];
  }

  private boolean contains(int x, int y) {
    return x >= 0 && y >= 0 && x < width && y < height;
  }

  /** Sets what a click on any cell of this canvas means. */
  public void onClick(ClickTarget target) {
    for (int y = 0; y < height; y++) {
      Arrays.fill(targets, at(0, y), at(width, y), target);
    }
  }

  /** What a click on the cell means; null for nothing, also outside of the canvas. */
  public @Nullable ClickTarget targetAt(int x, int y) {
    return contains(x, y) ? targets[at(x, y)] : null;
  }

  /** Writes a key and its meaning, which can also be clicked. Returns the column after them. */
  public int button(int x, int y, String key, String meaning, ClickTarget target) {
    int end = text(text(x, y, key, Ink.FOCUS), y, " " + meaning, Ink.PLAIN);
    part(x, y, end - x, 1).onClick(target);
    return end;
  }

  /** Whether another canvas has the same cell there. */
  boolean sameAt(int x, int y, Canvas other) {
    int here = at(x, y);
    int there = other.at(x, y);
    return cells[here].equals(other.cells[there]) && inks[here] == other.inks[there];
  }

  /** Writes text from this column on, and cuts it at the edge. Returns the column after it. */
  public int text(int x, int y, String text, Ink ink) {
    int column = x;
    for (String glyph : Glyphs.split(text)) {
      boolean wide = Glyphs.width(glyph) == 2;
      boolean half = wide && (column < 0 || column + 1 >= width);
      if (contains(column, y) && isLetter(cellAt(column, y)) && !cellAt(column, y).equals(glyph)) {
        overprints.add(text);
      }
      put(column++, y, half ? " " : glyph, ink);
      if (wide) {
        put(column++, y, half ? " " : Glyphs.COVERED, ink);
      }
    }
    return column;
  }

  private static boolean isLetter(String cell) {
    return !cell.isEmpty() && Character.isLetterOrDigit(cell.charAt(0));
  }

  /**
   * The texts that were written over the letters of other text, anywhere on the whole canvas. A
   * part that covers others on purpose is cleared first, with {@link #fill}.
   */
  public List<String> overprints() {
    return overprints.stream().distinct().toList();
  }

  /** Writes text that ends before this column. */
  public void textTo(int end, int y, String text, Ink ink) {
    text(end - Glyphs.width(text), y, text, ink);
  }

  /** Writes text. If it is wider than {@code room} columns, it ends with an ellipsis. */
  public int fitted(int x, int y, String text, int room, Ink ink) {
    return text(x, y, fit(text, room), ink);
  }

  /**
   * Shortens a path in its middle, because the names in one folder often differ only at their end.
   */
  public static String fitPath(String path, int room) {
    if (Glyphs.width(path) <= room || room < 4) {
      return fit(path, room);
    }
    String head = Glyphs.cut(path, room / 4) + "…";
    List<String> glyphs = Glyphs.split(path);
    int first = glyphs.size();
    int left = room - Glyphs.width(head);
    while (Glyphs.width(glyphs.get(first - 1)) <= left) {
      left -= Glyphs.width(glyphs.get(--first));
    }
    return head + String.join("", glyphs.subList(first, glyphs.size()));
  }

  public static String fit(String text, int room) {
    if (Glyphs.width(text) <= room) {
      return text;
    }
    return room <= 0 ? "" : Glyphs.cut(text, room - 1) + "…";
  }

  /**
   * Breaks text between words into lines of at most {@code room} columns. Longer words are cut.
   *
   * @param room at least 2
   */
  public static List<String> wrap(String text, int room) {
    return new WordWrap(WCWidth::wcwidth).lines(text, room);
  }

  public void fill(char c, Ink ink) {
    for (int y = 0; y < height; y++) {
      row(y, c, ink);
    }
  }

  public void row(int y, char c, Ink ink) {
    for (int x = 0; x < width; x++) {
      put(x, y, c, ink);
    }
  }

  /** Draws a frame around the canvas. */
  public void frame(Line line, Ink ink) {
    String parts = line.parts;
    row(0, parts.charAt(0), ink);
    row(height - 1, parts.charAt(0), ink);
    for (int y = 1; y < height - 1; y++) {
      put(0, y, parts.charAt(1), ink);
      put(width - 1, y, parts.charAt(1), ink);
    }
    put(0, 0, parts.charAt(2), ink);
    put(width - 1, 0, parts.charAt(3), ink);
    put(0, height - 1, parts.charAt(4), ink);
    put(width - 1, height - 1, parts.charAt(5), ink);
  }

  /** The characters of a frame: across, down, and the four corners. */
  public enum Line {
    SOFT("─│╭╮╰╯"),
    HEAVY("━┃┏┓┗┛"),
    DASHED("┄┆╭╮╰╯"),
    DOTTED("······");

    private final String parts;

    Line(String parts) {
      this.parts = parts;
    }
  }

  /**
   * Draws a frame with a title.
   *
   * @return the part inside, with an empty column at each side
   */
  public Canvas panel(String title) {
    frame(Line.SOFT, Ink.FRAME);
    fitted(2, 0, " " + title + " ", width - 4, Ink.TITLE);
    return part(2, 1, width - 4, height - 2);
  }

  /** Writes notes at the right end of the bottom line of a {@link #panel}. */
  public void footer(String... notes) {
    textTo(width - 2, height - 1, fit(" " + String.join("  ", notes) + " ", width - 4), Ink.DIM);
  }

  /** The bit of a braille character for the dot in column 0..1 and row 0..3. */
  public static int brailleBit(int dx, int dy) {
    return dy < 3 ? 1 << (dx * 3 + dy) : dx == 0 ? 0x40 : 0x80;
  }

  /** Adds one dot of 2 x 4 to a cell. Cells with other characters are not changed. */
  void dot(int px, int py, Ink ink) {
    int x = Math.floorDiv(px, 2);
    int y = Math.floorDiv(py, 4);
    if (!contains(x, y)) {
      return;
    }
    String there = cellAt(x, y);
    int before = there.isBlank() ? 0 : there.charAt(0) - BRAILLE;
    if (!there.equals(Glyphs.COVERED) && before >= 0 && before <= 0xff) {
      int bit = brailleBit(Math.floorMod(px, 2), Math.floorMod(py, 4));
      put(x, y, (char) (BRAILLE | before | bit), ink);
    }
  }

  /**
   * Draws a straight line of dots between the middles of two cells.
   *
   * @param every distance between two dots: 1 = solid
   */
  public void line(int x1, int y1, int x2, int y2, int every, Ink ink) {
    int fromX = x1 * 2 + 1;
    int fromY = y1 * 4 + 2;
    int dx = x2 * 2 + 1 - fromX;
    int dy = y2 * 4 + 2 - fromY;
    int steps = Math.max(1, Math.max(Math.abs(dx), Math.abs(dy)));
    for (int i = 0; i <= steps; i += every) {
      int x = fromX + Math.round((float) dx * i / steps);
      int y = fromY + Math.round((float) dy * i / steps);
      dot(x, y, ink);
    }
  }

  /** Copies all cells of another canvas. */
  public void copy(Canvas other) {
    for (int y = 0; y < other.height; y++) {
      for (int x = 0; x < other.width; x++) {
        put(x, y, other.cellAt(x, y), other.inkAt(x, y));
        if (contains(x, y)) {
          targets[at(x, y)] = other.targetAt(x, y);
        }
      }
    }
  }

  /** The text of each row, without blanks at its end. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>(height);
    for (int y = 0; y < height; y++) {
      int row = at(0, y);
      String line = String.join("", Arrays.asList(cells).subList(row, row + width));
      lines.add(line.stripTrailing());
    }
    return lines;
  }

  /** The same, in ASCII if that is asked for. */
  public List<String> lines(boolean ascii) {
    return (ascii ? inAscii() : this).lines();
  }

  /** The rows with escape sequences for colours. */
  public List<String> ansi(Theme theme) {
    List<String> lines = new ArrayList<>(height);
    for (int y = 0; y < height; y++) {
      StringBuilder line = new StringBuilder();
      Ink now = null;
      for (int x = 0; x < width; x++) {
        Ink ink = inkAt(x, y);
        if (ink != now) {
          line.append(theme.look(ink).ansi());
          now = ink;
        }
        line.append(cellAt(x, y));
      }
      lines.add(line.append("\u001b[0m").toString());
    }
    return lines;
  }

  /** A copy with only ASCII characters. */
  public Canvas inAscii() {
    String[] plain = Arrays.stream(cells).map(AsciiCharacters::of).toArray(String[]::new);
    return new Canvas(plain, inks, targets, overprints, stride, left, top, width, height);
  }
}
