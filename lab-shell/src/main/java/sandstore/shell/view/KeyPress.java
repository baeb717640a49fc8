package sandstore.shell.view;

import sandstore.shell.view.draw.ClickTarget;

/**
 * A pressed key.
 *
 * @param character of {@link Key#CHARACTER}; else 0
 */
public record KeyPress(Key key, char character) implements ClickTarget {
  /** The keys of views. All others are {@code NOTHING}. */
  public enum Key {
    CHARACTER,
    LEFT,
    RIGHT,
    UP,
    DOWN,
    PAGE_UP,
    PAGE_DOWN,
    HOME,
    END,
    TAB,
    BACK_TAB,
    ENTER,
    ESCAPE,
    BACKSPACE,
    INTERRUPT,
    REDRAW,
    /** Ctrl-Z. */
    SUSPEND,
    /** F2: lessons continue at the plain prompt. */
    PLAIN_PROMPT,
    /** Text was pasted. */
    PASTE,
    NOTHING
  }

  public static KeyPress of(Key key) {
    return new KeyPress(key, (char) 0);
  }

  public static KeyPress of(char character) {
    return new KeyPress(Key.CHARACTER, character);
  }

  public boolean is(char c) {
    return key == Key.CHARACTER && character == c;
  }

  public boolean is(Key other) {
    return key == other;
  }

  /** Rows to scroll, up being positive: for the arrow and page keys, k and j; 0 for other keys. */
  public int rowsUp(int line, int page) {
    return switch (key) {
      case UP -> line;
      case DOWN -> -line;
      case PAGE_UP -> page;
      case PAGE_DOWN -> -page;
      default -> is('k') ? line : is('j') ? -line : 0;
    };
  }
}
