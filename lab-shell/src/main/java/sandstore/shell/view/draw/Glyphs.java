package sandstore.shell.view.draw;

import java.util.ArrayList;
import java.util.List;
import org.jline.utils.WCWidth;

/**
 * Splits text into the cells of a canvas. Most cells hold one character of one column. A cell also
 * holds the combining marks of its character. A wide character (Japanese, emoji) covers the next
 * cell, too.
 *
 * <p>Widths are those of JLine, as at the prompt.
 */
public final class Glyphs {
  /** In the cell after a wide character. */
  static final String COVERED = "";

  /** For characters that cannot be shown. */
  private static final String DOT = "·";

  /** Characters below it never combine and are never wide. */
  private static final char FIRST_ODD = '\u0300';

  /** Longest text of one cell; further combining marks are cut. */
  private static final int MOST_CHARS = 8;

  private Glyphs() {}

  /** The characters of a text, each with its combining marks. */
  static List<String> split(String text) {
    List<String> glyphs = new ArrayList<>(text.length());
    int end;
    for (int i = 0; i < text.length(); i = end) {
      end = end(text, i);
      glyphs.add(glyph(text, i, end));
    }
    return glyphs;
  }

  /** The end of the character at this position, with its combining marks. */
  private static int end(String text, int from) {
    int end = from + Character.charCount(text.codePointAt(from));
    while (end < text.length()
        && text.charAt(end) >= FIRST_ODD
        && WCWidth.wcwidth(text.codePointAt(end)) == 0) {
      end += Character.charCount(text.codePointAt(end));
    }
    return end;
  }

  private static String glyph(String text, int from, int end) {
    char first = text.charAt(from);
    boolean simple = end == from + 1 && first < FIRST_ODD;
    if (simple ? Character.isISOControl(first) : WCWidth.wcwidth(text.codePointAt(from)) <= 0) {
      return DOT;
    }
    // Joiners and variation selectors change the width only on some terminals.
    return end == from + 1
        ? String.valueOf(first)
        : text.substring(from, Math.min(end, from + MOST_CHARS))
            .replaceAll("[\u200d\ufe00-\ufe0f]", "");
  }

  private static int glyphWidth(String glyph) {
    return glyph.charAt(0) < FIRST_ODD ? 1 : Math.max(1, WCWidth.wcwidth(glyph.codePointAt(0)));
  }

  /** Columns of a text. */
  public static int width(String text) {
    return split(text).stream().mapToInt(Glyphs::glyphWidth).sum();
  }

  /** The beginning of a text that fits into this many columns. */
  static String cut(String text, int columns) {
    int width = 0;
    int end = 0;
    while (end < text.length()) {
      int next = end(text, end);
      width += glyphWidth(glyph(text, end, next));
      if (width > columns) {
        break;
      }
      end = next;
    }
    return text.substring(0, end);
  }
}
