// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.keyboard;

import java.util.Optional;

/** One complete unit of a terminal's input. */
public record InputToken(Kind kind, String text) {
  /** A line editor gets this sequence for Esc, so that it does not join Esc with the next key. */
  public static final String EDITOR_ESCAPE = "\033[27~";

  static final String PASTE_BEGIN = "\033[200~";
  static final String PASTE_END = "\033[201~";

  /** What the text of a token is. */
  public enum Kind {
    /** One code point, which may be a control character. */
    CHARACTER,
    /** The key Esc; the text is empty. */
    ESCAPE,
    /** A character with Alt that edits the present line. */
    ALT,
    /** The first two characters of a word, of which the first has arrived together with Esc. */
    ESCAPED_WORD,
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
      case ESCAPED_WORD -> EDITOR_ESCAPE + text;
      case SEQUENCE ->
          key().filter(key -> !key.widget.isEmpty()).map(key -> key.codes.get(0)).orElse("");
    };
  }

  /** The special key of a character or a sequence. */
  public Optional<TerminalKey> key() {
    return TerminalKey.of(kind == Kind.CHARACTER ? text : "\033" + text);
  }
}
