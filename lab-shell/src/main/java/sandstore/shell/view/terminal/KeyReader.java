// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import sandstore.shell.keyboard.InputToken;
import sandstore.shell.view.KeyPress;

/** Reads the key, the gesture of the mouse, or the reply in a token. Pure. */
final class KeyReader {
  private static final Pattern MOUSE =
      Pattern.compile("\\[<(\\d{1,3});(\\d{1,4});(\\d{1,4})([Mm])");
  private static final Pattern COLOUR =
      Pattern.compile("\\]11;rgba?:(\\p{XDigit})\\w*/(\\p{XDigit})\\w*/(\\p{XDigit})");

  private static final TerminalInput NOTHING = keystroke(KeyPress.Key.NOTHING, "");

  private KeyReader() {}

  static TerminalInput read(InputToken token) {
    return switch (token.kind()) {
      case CHARACTER ->
          Character.isISOControl(token.text().charAt(0))
              ? special(token)
              : new TerminalInput.Keystroke(KeyPress.of(token.text().charAt(0)), token.text());
      case ESCAPE -> keystroke(KeyPress.Key.ESCAPE, "");
      case ALT -> special(token);
      case ESCAPED_WORD -> new TerminalInput.EscapedWord(token.text());
      case PASTE -> keystroke(KeyPress.Key.PASTE, token.text());
      case SEQUENCE -> sequence(token);
    };
  }

  private static TerminalInput special(InputToken token) {
    return keystroke(
        token.key().map(key -> key.inView).orElse(KeyPress.Key.NOTHING), token.forEditor());
  }

  private static TerminalInput.Keystroke keystroke(KeyPress.Key key, String text) {
    return new TerminalInput.Keystroke(KeyPress.of(key), text);
  }

  private static TerminalInput sequence(InputToken token) {
    String code = token.text();
    Matcher mouse = MOUSE.matcher(code);
    if (mouse.matches()) {
      int button = Integer.parseInt(mouse.group(1));
      return mouse(
          button == 0 && mouse.group(4).equals("m") ? 3 : button,
          Integer.parseInt(mouse.group(2)),
          Integer.parseInt(mouse.group(3)));
    }
    if (code.startsWith("[M")) { // the older report of the mouse
      return mouse(code.charAt(2) - ' ', code.charAt(3) - ' ', code.charAt(4) - ' ');
    }
    return code.startsWith("]") ? background(code) : special(token);
  }

  /** The numbers of the buttons are those of xterm. */
  private static TerminalInput mouse(int button, int column, int row) {
    TerminalInput.Gesture gesture =
        switch (button) {
          case 0 -> TerminalInput.Gesture.PRESS;
          case 3 -> TerminalInput.Gesture.RELEASE;
          case 32 -> TerminalInput.Gesture.DRAG;
          case 64 -> TerminalInput.Gesture.WHEEL_UP;
          case 65 -> TerminalInput.Gesture.WHEEL_DOWN;
          default -> null;
        };
    return gesture == null ? NOTHING : new TerminalInput.Mouse(gesture, column - 1, row - 1);
  }

  /** The first hexadecimal digit of red, green and blue is enough. Green counts twice. */
  private static TerminalInput background(String answer) {
    Matcher colour = COLOUR.matcher(answer);
    return colour.lookingAt()
        ? new TerminalInput.Background(
            IntStream.of(1, 2, 2, 3).map(part -> Integer.parseInt(colour.group(part), 16)).sum()
                >= 32)
        : NOTHING;
  }
}
