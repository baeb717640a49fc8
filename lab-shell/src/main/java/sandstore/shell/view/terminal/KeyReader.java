// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import sandstore.shell.keyboard.InputToken;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.KeyPress.Key;

/** Reads the key, the gesture of the mouse, or the reply in a token. Pure. */
final class KeyReader {
  private static final Pattern MOUSE =
      Pattern.compile("\\[<(\\d{1,3});(\\d{1,4});(\\d{1,4})([Mm])");
  private static final Pattern COLOUR =
      Pattern.compile("\\]11;rgba?:(\\p{XDigit})\\w*/(\\p{XDigit})\\w*/(\\p{XDigit})");

  private static final TerminalInput NOTHING = keystroke(Key.NOTHING, "");

  private KeyReader() {}

  static TerminalInput read(InputToken token) {
    return switch (token.kind()) {
      case CHARACTER -> character(token.text());
      case ESCAPE -> keystroke(Key.ESCAPE, "");
      case ALT -> new TerminalInput.Alt(character(token.text()));
      case PASTE -> keystroke(Key.PASTE, token.text());
      case SEQUENCE -> sequence(token);
    };
  }

  private static TerminalInput.Keystroke character(String text) {
    char c = text.charAt(0);
    if (!Character.isISOControl(c)) {
      return new TerminalInput.Keystroke(KeyPress.of(c), text);
    }
    return keystroke(
        switch (c) {
          case '\t' -> Key.TAB;
          case '\r', '\n' -> Key.ENTER;
          case '\b', '\177' -> Key.BACKSPACE;
          case '\003', '\004' -> Key.INTERRUPT;
          case '\f' -> Key.REDRAW;
          case '\032' -> Key.SUSPEND;
          default -> Key.NOTHING;
        },
        text);
  }

  private static TerminalInput.Keystroke keystroke(Key key, String text) {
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
    return code.startsWith("]") ? background(code) : keystroke(key(code), token.forEditor());
  }

  private static Key key(String code) {
    return switch (code) {
      case "[A", "OA" -> Key.UP;
      case "[B", "OB" -> Key.DOWN;
      case "[C", "OC" -> Key.RIGHT;
      case "[D", "OD" -> Key.LEFT;
      case "[H", "OH", "[1~", "[7~" -> Key.HOME;
      case "[F", "OF", "[4~", "[8~" -> Key.END;
      case "[5~" -> Key.PAGE_UP;
      case "[6~" -> Key.PAGE_DOWN;
      case "OM" -> Key.ENTER;
      case "[Z" -> Key.BACK_TAB;
      case "OQ", "[12~", "[[B" -> Key.PLAIN_PROMPT;
      default -> Key.NOTHING;
    };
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
