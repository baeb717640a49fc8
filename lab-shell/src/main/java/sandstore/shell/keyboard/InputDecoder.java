// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.keyboard;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import sandstore.shell.keyboard.InputToken.Kind;

/**
 * Cuts a terminal's input into tokens, by the grammar of ECMA-48. It has no clock: the caller
 * reports a silence with {@link #expire}.
 *
 * <ul>
 *   <li>No character of a sequence becomes a key, even if the sequence is unknown or incomplete.
 *   <li>Only a silence distinguishes the key Esc from the start of a sequence. If the rest of a
 *       sequence follows after all, it is still read as a sequence.
 *   <li>A control character such as Enter ends an incomplete sequence, and counts as a key.
 *   <li>Alt and a key look like Esc and that key, which tmux or a slow connection has joined. They
 *       count as Esc only if they do not edit the line, and the rest of a word follows.
 * </ul>
 */
final class InputDecoder {
  private static final char ESC = '\033';
  private static final char BELL = '\007';
  private static final int MAX_SEQUENCE = 256;
  private static final String INTRODUCERS = "[O]P_";

  /** The first two characters after ESC, of the sequences that terminals send. */
  private static final Pattern START =
      Pattern.compile("\\[[0-?A-Z\\[a-d]|O[ 0-9A-Za-y]|\\][0-9lL]|P[0-9>!=+$]|_[!-`]");

  /** After Esc and a silence, fewer starts count, because the user may have pressed these keys. */
  private static final Pattern LATE_START =
      Pattern.compile("\\[[0-9<=>?A-DIMO]|O[A-DP-S]|\\][0-9]|P[0-9>!=+$]|_G");

  /** How typed text begins. Other digits are keys of a view, and {@code s3} is a command. */
  private static final Pattern WORD = Pattern.compile("[ -~][a-z]|s3| [!-~]");

  /** A sequence that a key sends, as opposed to a reply or the mouse. */
  private static final Pattern KEY = Pattern.compile("O.|\\[([A-Ha-dZ]|[0-9]+[~$^@])");

  private enum State {
    GROUND(0),
    SURROGATE(0),
    ESCAPE(80),
    /** Esc was reported as a key. */
    AFTER_ESCAPE(3_000),
    /** A character has come with ESC, and may begin a word. */
    ALT(800),
    INTRODUCER(3_000),
    LATE_INTRODUCER(400),
    CONTROL_SEQUENCE(10_000),
    /** The older report of the mouse: three characters follow its final one. */
    MOUSE(3_000),
    CONTROL_STRING(10_000),
    /** ESC has arrived in a control string. */
    STRING_END(3_000),
    PASTE(30_000);

    final long timeoutMillis;

    State(long timeoutMillis) {
      this.timeoutMillis = timeoutMillis;
    }
  }

  private final Consumer<InputToken> tokens;
  private final StringBuilder text = new StringBuilder();
  private State state = State.GROUND;

  /** The present token began with two ESC. Some terminals send Alt and a special key so. */
  private boolean doubleEscape;

  InputDecoder(Consumer<InputToken> tokens) {
    this.tokens = tokens;
  }

  /** The silence after which the caller must call {@link #expire}; 0 if none matters. */
  long timeoutMillis() {
    return state.timeoutMillis;
  }

  /** No character has arrived in time. */
  void expire() {
    switch (state) {
      case ESCAPE -> {
        emit(Kind.ESCAPE);
        state = State.AFTER_ESCAPE;
      }
      case LATE_INTRODUCER -> emit(Kind.CHARACTER);
      case PASTE -> emit(Kind.PASTE);
      default -> reset();
    }
  }

  /** Takes a character. {@code edits} says whether the code of a key with Alt edits a line now. */
  void accept(char c, Predicate<String> edits) {
    switch (state) {
      case GROUND, SURROGATE -> character(c);
      case ESCAPE, AFTER_ESCAPE -> afterEscape(c, edits);
      case ALT -> afterAlt(c);
      case INTRODUCER, LATE_INTRODUCER -> afterIntroducer(c, edits);
      case CONTROL_SEQUENCE -> inSequence(c);
      case MOUSE -> {
        if (text.append(c).length() == "[Mbxy".length()) {
          emit(Kind.SEQUENCE);
        }
      }
      case CONTROL_STRING -> inString(c);
      case STRING_END -> {
        emit(Kind.SEQUENCE);
        if (c != '\\') {
          state = State.ESCAPE;
          accept(c, edits);
        }
      }
      case PASTE -> inPaste(c);
    }
  }

  private void character(char c) {
    if (c == ESC) {
      reset();
      state = State.ESCAPE;
    } else if (Character.isHighSurrogate(c)) {
      text.append(c);
      state = State.SURROGATE;
    } else {
      text.append(c);
      emit(Kind.CHARACTER);
    }
  }

  private void afterEscape(char c, Predicate<String> edits) {
    if (INTRODUCERS.indexOf(c) >= 0) {
      text.append(c);
      state = state == State.ESCAPE ? State.INTRODUCER : State.LATE_INTRODUCER;
    } else if (state == State.AFTER_ESCAPE) {
      character(c);
    } else if (c == ESC) {
      flushEscape();
      doubleEscape = true;
    } else {
      flushEscape();
      text.append(c);
      if (edits.test(ESC + text.toString())) {
        emit(Kind.ALT);
      } else if (!Character.isHighSurrogate(c)) {
        state = State.ALT;
      }
    }
  }

  private void afterAlt(char c) {
    if (WORD.matcher(text.append(c)).matches()) {
      emit(Kind.ESCAPED_WORD);
    } else {
      reset();
      character(c);
    }
  }

  private void afterIntroducer(char c, Predicate<String> edits) {
    if ((state == State.INTRODUCER ? START : LATE_START).matcher(text.toString() + c).matches()) {
      state = "[O".contains(text) ? State.CONTROL_SEQUENCE : State.CONTROL_STRING;
    } else if (state == State.INTRODUCER) {
      state = State.ALT;
    } else {
      expire();
    }
    accept(c, edits);
  }

  private void inSequence(char c) {
    if (!extend(c)) {
      return;
    }
    String code = text.toString();
    if (InputToken.PASTE_BEGIN.equals(ESC + code)) {
      reset();
      state = State.PASTE;
    } else if (code.equals("[M")) {
      state = State.MOUSE;
    } else if ((c >= '@' && !code.equals("[["))
        || code.equals("O ")
        || (c == '$' && code.matches("\\[\\d+\\$"))) {
      // The Linux console sends F1 as [[A, and rxvt ends shifted keys with $.
      endSequence(code);
    }
  }

  private void endSequence(String code) {
    if (doubleEscape && KEY.matcher(code).matches()) {
      doubleEscape = false;
      text.insert(0, ESC);
    }
    Optional<String> typed = TerminalKey.keypadText(text.toString());
    typed.ifPresent(key -> text.replace(0, text.length(), key));
    emit(typed.isPresent() ? Kind.CHARACTER : Kind.SEQUENCE);
  }

  private void inString(char c) {
    if (c == ESC) {
      state = State.STRING_END;
    } else if (c == BELL) {
      emit(Kind.SEQUENCE);
    } else {
      var unused = extend(c);
    }
  }

  /** Returns false if the character has cancelled the sequence. */
  private boolean extend(char c) {
    if (c < ' ') {
      reset();
      character(c);
      return false;
    }
    if (text.length() < MAX_SEQUENCE) {
      text.append(c);
    }
    return true;
  }

  private void inPaste(char c) {
    int end = text.append(c).length() - InputToken.PASTE_END.length();
    if (text.indexOf(InputToken.PASTE_END, end) >= 0) {
      text.setLength(end);
      emit(Kind.PASTE);
    }
  }

  /** The first of two ESC was the key. */
  private void flushEscape() {
    if (doubleEscape) {
      doubleEscape = false;
      tokens.accept(new InputToken(Kind.ESCAPE, ""));
    }
  }

  private void emit(Kind kind) {
    flushEscape();
    tokens.accept(new InputToken(kind, text.toString()));
    reset();
  }

  private void reset() {
    flushEscape();
    text.setLength(0);
    state = State.GROUND;
  }
}
