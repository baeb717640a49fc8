// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import sandstore.shell.view.KeyPress;

/**
 * Distinguishes keys of the picture from a word that was meant for a prompt. Pure.
 *
 * <p>Letters that follow each other closely are a word if one of these holds:
 *
 * <ul>
 *   <li>three or more of them begin a command, and do more than select, as in {@code sta};
 *   <li>one of them is no key here, and another would run an action, as in {@code what};
 *   <li>they would run an action, and come faster than a user can aim, as in {@code name};
 *   <li>space, Enter, Tab or Backspace follows them as it follows a word, as in {@code ls /}.
 * </ul>
 *
 * <p>The first letter of a word looks like a key. So the caller holds back each action for a
 * moment.
 */
final class WordDetector {
  /** Words that users type, and that are not commands of the lab. */
  private static final List<String> OTHER_WORDS = List.of("exit", "node", "leader", "follower");

  private static final long BURST_GAP_MILLIS = 200;
  private static final long GAP_MILLIS = 800;

  /** Letters that spell a command belong together even if they are typed slowly. */
  private static final long COMMAND_GAP_MILLIS = 2_500;

  private static final long HOLD_CAPITAL_MILLIS = 40;
  private static final long HOLD_MILLIS = 250;
  private static final long HOLD_PREFIX_MILLIS = 500;
  private static final long HOLD_COMMAND_MILLIS = 1_000;

  private final List<String> words;
  private String letters = "";
  private long lastMillis;
  private long silenceMillis;
  private boolean burst;
  private boolean hasStrayLetter;
  private boolean acted;

  WordDetector(List<String> commands) {
    words = Stream.concat(commands.stream(), OTHER_WORDS.stream()).toList();
  }

  String letters() {
    return letters;
  }

  /** No key waits at this time. Only such a silence counts, so a slow frame cannot split a word. */
  void silentAt(long nowMillis) {
    silenceMillis = nowMillis - lastMillis;
  }

  /** Whether this letter belongs to the letters before it. */
  boolean isContinuedBy(char letter) {
    if (letters.isEmpty()
        || Character.isUpperCase(letter)
        || letters.equals(String.valueOf(letter))) {
      return false;
    }
    return beginsWord(letters + letter)
        ? silenceMillis < COMMAND_GAP_MILLIS
        : !acted && silenceMillis < GAP_MILLIS;
  }

  /** Adds a letter; {@code isKey} if it means something in the picture. */
  void add(char letter, boolean isKey, long nowMillis) {
    burst = letters.isEmpty() || (burst && silenceMillis < BURST_GAP_MILLIS);
    hasStrayLetter |= !isKey && letters.indexOf(letter) < 0;
    letters += letter;
    lastMillis = nowMillis;
    silenceMillis = 0;
  }

  /** Whether the letters are a word; {@code acts} if an action of theirs is held back. */
  boolean isWord(boolean acts) {
    return (letters.length() >= 3 && beginsWord(letters) && (acts || hasStrayLetter))
        || (hasStrayLetter && (acts || distinct() >= 4))
        || (acts && burst && distinct() >= 3);
  }

  /** Whether this key, which is no letter, shows that the letters are a word. */
  boolean isEndedBy(KeyPress key, boolean acts) {
    boolean edits = key.is(KeyPress.Key.ENTER) || key.is(KeyPress.Key.BACKSPACE);
    if (!edits && !key.is(' ') && !key.is(KeyPress.Key.TAB)) {
      return false;
    }
    return acts
        ? edits || distinct() >= 2
        : !acted && words.contains(letters) && silenceMillis < COMMAND_GAP_MILLIS;
  }

  /**
   * Whether the silence is so long that the letters were keys. The more they look like a command,
   * the longer it must be.
   */
  boolean mayAct() {
    if (letters.length() == 1 && Character.isUpperCase(letters.charAt(0))) {
      return silenceMillis >= HOLD_CAPITAL_MILLIS;
    }
    return silenceMillis
        >= (words.contains(letters)
            ? HOLD_COMMAND_MILLIS
            : beginsWord(letters) ? HOLD_PREFIX_MILLIS : HOLD_MILLIS);
  }

  /** The actions of the letters have run. */
  void acted() {
    acted = true;
  }

  void reset() {
    letters = "";
    hasStrayLetter = false;
    acted = false;
  }

  /** Whether a command begins with these letters. */
  boolean beginsWord(String start) {
    String lower = start.toLowerCase(Locale.ROOT);
    return words.stream().anyMatch(word -> word.startsWith(lower));
  }

  private long distinct() {
    return letters.chars().distinct().count();
  }
}
