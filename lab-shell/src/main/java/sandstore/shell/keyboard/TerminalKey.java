// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.keyboard;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import java.util.Optional;
import java.util.stream.Stream;
import org.jline.reader.LineReader;
import sandstore.shell.view.KeyPress;

/**
 * The table of special keys: what each means in a view and in a line editor, and the codes that
 * terminals send for it. A sequence that is not listed does nothing.
 *
 * <p>The codes are those of <i>XTerm Control Sequences</i>, sections "PC-Style Function Keys" and
 * "VT220-Style Function Keys", with the variants of rxvt, the Linux console and macOS. {@code ^}
 * stands for ESC. A cursor key sends {@code ^O} while a line is edited, and else {@code ^[}. The
 * number after a semicolon is a modifier: 3 is Alt, 5 is Ctrl, and 9 is Meta.
 */
public enum TerminalKey {
  UP(KeyPress.Key.UP, LineReader.UP_LINE_OR_SEARCH, "^OA", "^[A"),
  DOWN(KeyPress.Key.DOWN, LineReader.DOWN_LINE_OR_SEARCH, "^OB", "^[B"),
  RIGHT(KeyPress.Key.RIGHT, LineReader.FORWARD_CHAR, "^OC", "^[C"),
  LEFT(KeyPress.Key.LEFT, LineReader.BACKWARD_CHAR, "^OD", "^[D"),
  HOME(KeyPress.Key.HOME, LineReader.BEGINNING_OF_LINE, "^OH", "^[H", "^[1~", "^[7~"),
  END(KeyPress.Key.END, LineReader.END_OF_LINE, "^OF", "^[F", "^[4~", "^[8~"),
  INSERT(KeyPress.Key.NOTHING, LineReader.OVERWRITE_MODE, "^[2~"),
  DELETE(KeyPress.Key.NOTHING, LineReader.DELETE_CHAR, "^[3~"),
  PAGE_UP(KeyPress.Key.PAGE_UP, "", "^[5~"),
  PAGE_DOWN(KeyPress.Key.PAGE_DOWN, "", "^[6~"),
  BACK_TAB(KeyPress.Key.BACK_TAB, LineReader.REVERSE_MENU_COMPLETE, "^[Z"),
  F2(KeyPress.Key.PLAIN_PROMPT, "", "^OQ", "^[12~", "^[[B"),
  WORD_RIGHT(
      KeyPress.Key.NOTHING,
      LineReader.FORWARD_WORD,
      "^f",
      "^[1;3C",
      "^[1;5C",
      "^[1;9C",
      "^^[C",
      "^^OC",
      "^Oc"),
  WORD_LEFT(
      KeyPress.Key.NOTHING,
      LineReader.BACKWARD_WORD,
      "^b",
      "^[1;3D",
      "^[1;5D",
      "^[1;9D",
      "^^[D",
      "^^OD",
      "^Od"),
  DELETE_WORD(KeyPress.Key.NOTHING, LineReader.KILL_WORD, "^d", "^[3;3~", "^[3;5~", "^^[3~"),
  BACKSPACE_WORD(KeyPress.Key.NOTHING, LineReader.BACKWARD_KILL_WORD, "^\177", "^\b"),
  BACKSPACE(KeyPress.Key.BACKSPACE, "", "\177", "\b"),
  TAB(KeyPress.Key.TAB, "", "\t"),
  ENTER(KeyPress.Key.ENTER, "", "\r", "\n"),
  INTERRUPT(KeyPress.Key.INTERRUPT, "", "\003", "\004"),
  REDRAW(KeyPress.Key.REDRAW, "", "\f"),
  SUSPEND(KeyPress.Key.SUSPEND, "", "\032");

  /** In application mode, the keypad sends {@code ^O} and one of these for each of its keys. */
  private static final String KEYPAD_CODES = "jklmnopqrstuvwxyX IM";

  private static final String KEYPAD_TEXTS = "*+,-./0123456789= \t\r";
  private static final ImmutableMap<String, TerminalKey> BY_CODE = byCode();

  /** Its meaning in a view. */
  public final KeyPress.Key inView;

  /** The action of JLine to which the first code must be bound; empty if it needs no binding. */
  public final String widget;

  /** All that terminals send for it. A line editor gets each sequence as the first one. */
  public final ImmutableList<String> codes;

  TerminalKey(KeyPress.Key inView, String widget, String... codes) {
    this.inView = inView;
    this.widget = widget;
    this.codes =
        Stream.of(codes)
            .map(code -> code.replace('^', '\033'))
            .collect(ImmutableList.toImmutableList());
  }

  private static ImmutableMap<String, TerminalKey> byCode() {
    ImmutableMap.Builder<String, TerminalKey> keys = ImmutableMap.builder();
    for (TerminalKey key : values()) {
      key.codes.forEach(code -> keys.put(code, key));
    }
    return keys.buildOrThrow();
  }

  /** The key that sends exactly these characters. */
  public static Optional<TerminalKey> of(String code) {
    return Optional.ofNullable(BY_CODE.get(code));
  }

  /** What a key of the keypad types. The sequence is given without its ESC. */
  static Optional<String> keypadText(String sequence) {
    int at = sequence.matches("O.") ? KEYPAD_CODES.indexOf(sequence.charAt(1)) : -1;
    return at < 0 ? Optional.empty() : Optional.of(KEYPAD_TEXTS.substring(at, at + 1));
  }

  /** Whether an empty line is still empty after this key. */
  public boolean addsNoText() {
    return this != UP && this != DOWN && this != TAB && this != BACK_TAB;
  }
}
