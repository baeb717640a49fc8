// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.reply;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.regex.Matcher;

/**
 * Breaks a line between words, for the prompt, the views and the lessons. Pure.
 *
 * <ul>
 *   <li>A line that fits is not changed. A word that is wider than a line is cut.
 *   <li>Styles take no columns, and continue on the next line.
 *   <li>Where possible, an option and its value share a line, and a final {@code &} is not alone.
 * </ul>
 *
 * @param charWidth the columns of a code point; a negative width counts as one column
 */
public record WordWrap(IntUnaryOperator charWidth) {
  /** Returns lines of at most this many columns. */
  public List<String> lines(String text, int columns) {
    return lines(text, columns, 0);
  }

  /** Returns lines of at most this many columns. All lines but the first are indented. */
  public List<String> lines(String text, int columns, int indent) {
    String plain = Style.strip(text);
    if (fittingEnd(plain, 0, columns) == plain.length()) {
      return List.of(text);
    }
    String[] styles = styles(text, plain.length());
    List<String> lines = new ArrayList<>();
    int start = 0;
    while (start < plain.length()) {
      int margin = start == 0 ? 0 : indent;
      int end = fittingEnd(plain, start, columns - margin);
      if (end < plain.length()) {
        end = breakAt(plain, start == 0 ? indent : start, end);
      }
      lines.add(" ".repeat(margin) + styled(plain, styles, start, end));
      start = end;
      while (plain.startsWith(" ", start)) {
        start++;
      }
    }
    return lines;
  }

  /** The end of the longest part that fits. The part has at least one character. */
  private int fittingEnd(String plain, int start, int columns) {
    int end = start;
    int used = 0;
    while (end < plain.length()) {
      int width = charWidth.applyAsInt(plain.codePointAt(end));
      used += width < 0 ? 1 : width;
      if (used > columns && end > start) {
        break;
      }
      end = plain.offsetByCodePoints(end, 1);
    }
    return end;
  }

  /** The last end of a word after {@code least} that fits; otherwise {@code fitting}. */
  private static int breakAt(String plain, int least, int fitting) {
    int end = plain.lastIndexOf(' ', fitting);
    while (splitsCommand(plain, end) && plain.lastIndexOf(' ', end - 1) > least + 2) {
      end = plain.lastIndexOf(' ', end - 1);
    }
    while (end > least && plain.charAt(end - 1) == ' ') {
      end--;
    }
    return end > least ? end : fitting;
  }

  /** Whether this space is before a final {@code &}, or between an option and its value. */
  private static boolean splitsCommand(String plain, int space) {
    return space > 0
        && ((space == plain.length() - 2 && plain.endsWith("&"))
            || (plain.startsWith("--", plain.lastIndexOf(' ', space - 1) + 1)
                && !plain.startsWith("-", space + 1)));
  }

  /** For each visible character, the escape sequences that are in effect. */
  private static String[] styles(String text, int visible) {
    String[] styles = new String[visible];
    Matcher escape = Style.ESCAPE.matcher(text);
    String active = "";
    int at = 0;
    int i = 0;
    while (i < visible) {
      if (escape.region(at, text.length()).lookingAt()) {
        active = escape.group().equals(Style.RESET) ? "" : active + escape.group();
        at = escape.end();
      } else {
        styles[i++] = active;
        at++;
      }
    }
    return styles;
  }

  private static String styled(String plain, String[] styles, int start, int end) {
    StringBuilder line = new StringBuilder();
    String active = "";
    for (int i = start; i < end; i++) {
      if (!styles[i].equals(active)) {
        line.append(active.isEmpty() ? "" : Style.RESET).append(styles[i]);
        active = styles[i];
      }
      line.append(plain.charAt(i));
    }
    return line + (active.isEmpty() ? "" : Style.RESET);
  }
}
