// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import java.io.IOException;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jline.utils.NonBlockingReader;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.KeyPress.Key;

/**
 * Reads keys and the mouse. It reads each escape sequence to its end (ECMA-48), so that no part of
 * an unknown one is taken for a key.
 */
final class KeyReader {
  static final String PASTE_BEGIN = "\033[200~";
  static final String PASTE_END = "\033[201~";
  private static final long ESCAPE_MILLIS = 40;

  /** The rest of a sequence can be late on a slow connection. */
  private static final long REST_MILLIS = 500;

  private static final char ESCAPE = '\033';
  private static final Pattern MOUSE =
      Pattern.compile("\\[<(\\d{1,3});(\\d{1,4});(\\d{1,4})([Mm])");
  private static final Pattern COLOUR =
      Pattern.compile("11;rgba?:(\\p{XDigit})\\w*/(\\p{XDigit})\\w*/(\\p{XDigit})");

  /** The line editor would insert the end of a sequence that it does not know. */
  private static final Pattern EDITING = Pattern.compile("[\\[O][A-DFHZ]|\\[[134]~|\\[1;[35][CD]");

  private static final TerminalInput NOTHING = keystroke(Key.NOTHING, "");

  private final NonBlockingReader reader;

  /** Uses the same input as the prompt, so that no key is lost between both. */
  KeyReader(NonBlockingReader reader) {
    this.reader = reader;
  }

  /**
   * Waits at most this many milliseconds. Returns 1 for input, 0 for none, -1 if the input has
   * ended.
   */
  int await(long millis) throws IOException {
    int c = reader.peek(Math.max(1, millis));
    return c == NonBlockingReader.READ_EXPIRED ? 0 : c < 0 ? -1 : 1;
  }

  /** Reads the input that {@link #await} has announced. */
  TerminalInput next() throws IOException {
    char c = (char) reader.read();
    if (c == ESCAPE) {
      return afterEscape();
    }
    String text =
        Character.isHighSurrogate(c) ? "" + c + (char) reader.read(REST_MILLIS) : String.valueOf(c);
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

  private static TerminalInput keystroke(Key key, String text) {
    return new TerminalInput.Keystroke(KeyPress.of(key), text);
  }

  private TerminalInput afterEscape() throws IOException {
    int next = reader.peek(ESCAPE_MILLIS);
    if (next < 0 || next == ESCAPE) {
      return keystroke(Key.ESCAPE, "");
    }
    char kind = (char) reader.read();
    return switch (kind) {
      // The Linux console sends F1 as [[A, and rxvt ends shifted keys with $.
      case '[', 'O' ->
          sequence(
              kind
                  + readUntil(
                      text -> {
                        char last = text.charAt(text.length() - 1);
                        return (last >= '@' && last != '[') || last == '$';
                      }));
      case ']' -> background(readUntil(text -> endsWith(text, "\007") || endsWith(text, "\033\\")));
      default ->
          keystroke(
              Key.NOTHING,
              "bfd\177".indexOf(kind) < 0 ? "" : "" + ESCAPE + kind); // with Alt, these edit words
    };
  }

  private String readUntil(Predicate<StringBuilder> complete) throws IOException {
    StringBuilder text = new StringBuilder();
    int c;
    do {
      c = reader.read(REST_MILLIS);
    } while (c >= 0 && !complete.test(text.append((char) c)));
    return text.toString();
  }

  private static boolean endsWith(StringBuilder text, String end) {
    return text.indexOf(end, text.length() - end.length()) >= 0;
  }

  /** Without its end, the rest of a slow paste would be taken for keys, and keys can kill nodes. */
  private TerminalInput paste() throws IOException {
    StringBuilder text = new StringBuilder();
    for (int c = reader.read(); c >= 0; c = reader.read()) {
      if (endsWith(text.append((char) c), PASTE_END)) {
        return keystroke(Key.PASTE, text.substring(0, text.length() - PASTE_END.length()));
      }
    }
    return NOTHING;
  }

  private TerminalInput sequence(String code) throws IOException {
    Matcher mouse = MOUSE.matcher(code);
    if (mouse.matches()) {
      int button = Integer.parseInt(mouse.group(1));
      return mouse(
          button == 0 && mouse.group(4).equals("m") ? 3 : button,
          Integer.parseInt(mouse.group(2)),
          Integer.parseInt(mouse.group(3)));
    }
    if (code.equals("[M")) { // the older report of the mouse
      return mouse(
          reader.read(REST_MILLIS) - ' ',
          reader.read(REST_MILLIS) - ' ',
          reader.read(REST_MILLIS) - ' ');
    }
    return PASTE_BEGIN.equals(ESCAPE + code)
        ? paste()
        : keystroke(key(code), EDITING.matcher(code).matches() ? ESCAPE + code : "");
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
