// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.draw;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sandstore.lab.reply.Style;

/** Draws text that has the escape sequences of {@code Style}. */
public final class StyledText {
  private static final Pattern STYLE = Pattern.compile("\u001b\\[([0-9;]*)m");

  private StyledText() {}

  /** Draws one line from this column on. Text without a style gets the ink {@code plain}. */
  public static void draw(Canvas canvas, int left, int y, String text, Ink plain) {
    Matcher style = STYLE.matcher(text);
    Ink ink = plain;
    int x = left;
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
      case "38;5;" + Style.DARK_YELLOW -> Ink.WARN;
      case "38;5;" + Style.DARK_CYAN -> Ink.ACCENT;
      default -> plain;
    };
  }
}
