// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.keyboard;

import java.util.regex.Pattern;

/** One complete unit of a terminal's input. */
public record InputToken(Kind kind, String text) {
  /** A line editor gets this sequence for Esc, so that it does not join Esc with the next key. */
  public static final String EDITOR_ESCAPE = "\033[27~";

  static final String PASTE_BEGIN = "\033[200~";
  static final String PASTE_END = "\033[201~";

  /** The line editor would insert the end of a sequence that it does not know. */
  private static final Pattern EDITING = Pattern.compile("[\\[O][A-D]|\\[Z|\\[[23]~|\\[1;[35][CD]");

  /** What the text of a token is. */
  public enum Kind {
    /** One code point, which may be a control character. */
    CHARACTER,
    /** The key Esc; the text is empty. */
    ESCAPE,
    /** A character with Alt. Esc and the next key look the same if they arrive together. */
    ALT,
    /** A special key, a report of the mouse, or a reply of the terminal, without its first ESC. */
    SEQUENCE,
    /** Pasted text. */
    PASTE
  }

  /** The characters that a line editor needs; empty for a reply and for an unknown key. */
  public String forEditor() {
    return switch (kind) {
      case CHARACTER -> text;
      case ESCAPE -> EDITOR_ESCAPE;
      case ALT -> "\033" + text;
      case PASTE -> PASTE_BEGIN + text + PASTE_END;
      case SEQUENCE ->
          switch (text) {
            case "[H", "OH", "[1~", "[7~" -> "\001"; // Home is Ctrl-A
            case "[F", "OF", "[4~", "[8~" -> "\005"; // End is Ctrl-E
            case "OM" -> "\r"; // Enter on the keypad
            default -> EDITING.matcher(text).matches() ? "\033" + text : "";
          };
    };
  }
}
