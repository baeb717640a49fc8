package sandstore.shell.view.draw;

import com.googlecode.lanterna.SGR;
import com.googlecode.lanterna.TerminalPosition;
import com.googlecode.lanterna.TerminalSize;
import com.googlecode.lanterna.TextCharacter;
import com.googlecode.lanterna.TextColor;
import com.googlecode.lanterna.screen.Screen.RefreshType;
import com.googlecode.lanterna.screen.TerminalScreen;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import sandstore.shell.view.draw.Theme.Look;

/** Copies a canvas to Lanterna's screen, which writes only the cells that changed. */
public final class ScreenPainter {
  /** The first eight are in the order of their ANSI numbers. */
  private static final List<TextColor> BASIC = List.of(TextColor.ANSI.values());

  private final TerminalScreen screen;
  private final Map<Ink, Map<String, TextCharacter>> cells = new EnumMap<>(Ink.class);
  private @Nullable Theme theme;
  private @Nullable Canvas before;

  public ScreenPainter(TerminalScreen screen) {
    this.screen = screen;
  }

  /**
   * Draws a canvas.
   *
   * @param cursor null hides it
   * @param whole write every cell, also those that did not change
   * @return whether a cell has changed
   */
  public boolean paint(Canvas canvas, Theme looks, @Nullable TerminalPosition cursor, boolean whole)
      throws IOException {
    TerminalSize size = screen.getTerminalSize();
    int width = Math.min(size.getColumns(), canvas.width());
    int height = Math.min(size.getRows(), canvas.height());
    Canvas last = whole || looks != theme ? null : before;
    if (looks != theme) {
      cells.clear();
    }
    boolean same =
        last != null && last.width() == canvas.width() && last.height() == canvas.height();
    boolean changed = !same;
    for (int y = 0; y < height; y++) {
      for (int x = 0; x < width; x++) {
        if (!same || last == null || !canvas.sameAt(x, y, last)) {
          changed = true;
          if (canvas.cellAt(x, y).equals(Glyphs.COVERED)) {
            continue; // the wide character before it fills this cell
          }
          screen.setCharacter(x, y, cell(canvas.cellAt(x, y), canvas.inkAt(x, y), looks));
        }
      }
    }
    before = canvas;
    theme = looks;
    if (!changed && Objects.equals(cursor, screen.getCursorPosition())) {
      return false;
    }
    screen.setCursorPosition(cursor);
    screen.refresh(whole ? RefreshType.COMPLETE : RefreshType.DELTA);
    return changed;
  }

  /** Cells are cached, because making one is slow. */
  private TextCharacter cell(String text, Ink ink, Theme looks) {
    return cells
        .computeIfAbsent(ink, i -> new HashMap<>())
        .computeIfAbsent(text, t -> make(t, looks.look(ink)));
  }

  private static TextCharacter make(String text, Look look) {
    List<SGR> modes = new ArrayList<>();
    if (look.bold()) {
      modes.add(SGR.BOLD);
    }
    if (look.reverse()) {
      modes.add(SGR.REVERSE);
    }
    return new Cell(text, look, modes.toArray(SGR[]::new));
  }

  /**
   * Lanterna computes wrong widths: it takes every character with a combining mark for a wide one.
   */
  private static final class Cell extends TextCharacter {
    private final String text;
    private final boolean wide;

    @SuppressWarnings("deprecation") // no other constructor can be called from a subclass
    Cell(String text, Look look, SGR... modes) {
      super(text.charAt(0), colour(look.foreground()), colour(look.background()), modes);
      this.text = text;
      this.wide = Glyphs.width(text) == 2;
    }

    @Override
    public String getCharacterString() {
      return text;
    }

    @Override
    public boolean isDoubleWidth() {
      return wide;
    }

    @Override
    public boolean equals(Object other) {
      return super.equals(other) && other instanceof Cell cell && text.equals(cell.text);
    }

    @Override
    public int hashCode() {
      return 31 * super.hashCode() + text.hashCode();
    }
  }

  private static TextColor colour(int index) {
    return index < 0
        ? TextColor.ANSI.DEFAULT
        : index < 8 ? BASIC.get(index) : new TextColor.Indexed(index);
  }
}
