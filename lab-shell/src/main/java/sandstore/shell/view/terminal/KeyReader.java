package sandstore.shell.view.terminal;

import org.jline.keymap.BindingReader;
import org.jline.keymap.KeyMap;
import org.jline.terminal.Terminal;
import org.jline.utils.NonBlockingReader;
import org.jspecify.annotations.Nullable;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.KeyPress.Key;

/** Reads keys, in all codes that terminals send for them. */
final class KeyReader {
  private static final long ESCAPE_MILLIS = 40;
  private static final String PASTE_BEGIN = "\033[200~";
  private static final String PASTE_END = "\033[201~";
  private static final char ESCAPE = '\033';

  private final BindingReader reader;
  private final KeyMap<KeyPress> map = new KeyMap<>();

  /** Uses the same input as the prompt, so that no key is lost between both. */
  KeyReader(Terminal terminal) {
    reader = new BindingReader(terminal.reader());
    map.setAmbiguousTimeout(ESCAPE_MILLIS);
    map.setNomatch(KeyPress.of(Key.NOTHING));
    map.setUnicode(KeyPress.of(Key.NOTHING));
    for (char c = ' '; c < '\u007f'; c++) {
      map.bind(KeyPress.of(c), String.valueOf(c));
    }
    cursor(Key.UP, 'A');
    cursor(Key.DOWN, 'B');
    cursor(Key.RIGHT, 'C');
    cursor(Key.LEFT, 'D');
    cursor(Key.HOME, 'H');
    cursor(Key.END, 'F');
    bind(Key.HOME, "\033[1~", "\033[7~");
    bind(Key.END, "\033[4~", "\033[8~");
    bind(Key.PAGE_UP, "\033[5~");
    bind(Key.PAGE_DOWN, "\033[6~");
    bind(Key.BACK_TAB, "\033[Z");
    bind(Key.TAB, "\t");
    bind(Key.ENTER, "\r", "\n");
    bind(Key.ESCAPE, "\033");
    bind(Key.BACKSPACE, "\u007f", "\b");
    bind(Key.INTERRUPT, "\u0003", "\u0004");
    bind(Key.REDRAW, "\f");
    bind(Key.PASTE, PASTE_BEGIN);
  }

  private void cursor(Key key, char letter) {
    bind(key, "\033[" + letter, "\033O" + letter);
  }

  private void bind(Key key, String... forms) {
    map.bind(KeyPress.of(key), forms);
  }

  /**
   * Waits for a key, at most this many milliseconds. Returns 1 for a key, 0 for none, -1 if the
   * input has ended.
   */
  int await(long millis) {
    int c = reader.peekCharacter(Math.max(1, millis));
    return c == NonBlockingReader.READ_EXPIRED ? 0 : c < 0 ? -1 : 1;
  }

  /** The next key; null while its code is incomplete. */
  @Nullable KeyPress next() {
    return reader.readBinding(map, null, false);
  }

  /** The pasted text after {@link Key#PASTE}. */
  String pasted() {
    StringBuilder text = new StringBuilder();
    int end = -1;
    int c = 0;
    while (c >= 0 && end < 0) {
      c = reader.readCharacter();
      text.append(c < 0 ? "" : Character.toString(c));
      end = text.indexOf(PASTE_END, text.length() - PASTE_END.length());
    }
    return end < 0 ? text.toString() : text.substring(0, end);
  }

  /** The next character. */
  int character() {
    return reader.readCharacter();
  }

  /** Whether this was the Escape key, and not the beginning of another key's code. */
  boolean isEscapeKey(int character) {
    return character == ESCAPE
        && reader.peekCharacter(ESCAPE_MILLIS) == NonBlockingReader.READ_EXPIRED;
  }
}
