// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.input;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import sandstore.lessons.script.ScreenPart;

/**
 * Recognizes an answer that was typed as a letter, or as the words of a choice. Case and
 * punctuation do not matter. Pure.
 */
public final class TypedAnswer {
  private static final int MAX_LENGTH = 500;

  private TypedAnswer() {}

  /**
   * The command for a line that is no command, if it is a letter, the votes of a class, or a part
   * of some choice.
   */
  public static Optional<String> command(
      String line, Map<String, String> choices, boolean takesVotes) {
    String typed = plain(line);
    boolean isLetter = typed.matches(takesVotes ? "[a-z]( .*)?" : "[a-z]");
    return isLetter || !candidates(typed, choices).isEmpty()
        ? Optional.of("answer " + typed)
        : Optional.empty();
  }

  /**
   * The command for a line that is the whole text of one choice. A single word could also be a
   * command, and is left to {@link #command}.
   */
  public static Optional<String> wholeChoice(String line, Map<String, String> choices) {
    String typed = plain(line);
    return choices.entrySet().stream()
        .filter(choice ->
            typed.contains(" ")
                && !choice.getValue().contains("`")
                && plain(choice.getValue()).equals(typed))
        .findFirst()
        .map(choice -> "answer " + choice.getKey());
  }

  /** The letter of the only choice that these words name. */
  public static Optional<String> letter(String words, Map<String, String> choices) {
    List<String> found = candidates(plain(words), choices);
    return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
  }

  /** An equal text comes before an equal beginning, and that comes before words in the middle. */
  private static List<String> candidates(String typed, Map<String, String> choices) {
    if (typed.matches("[a-z]?( [0-9].*)?")) {
      return List.of();
    }
    List<Predicate<String>> tests =
        List.of(
            typed::equals,
            text -> text.startsWith(typed + " "),
            text -> typed.contains(" ") && (" " + text + " ").contains(" " + typed + " "));
    return tests.stream()
        .map(test ->
            choices.entrySet().stream()
                .filter(choice ->
                    test.test(plain(choice.getValue()))
                        || typed.equals(choice.getKey() + " " + plain(choice.getValue())))
                .map(Map.Entry::getKey)
                .toList())
        .filter(found -> !found.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  private static String plain(String text) {
    return text.length() > MAX_LENGTH
        ? ""
        : text.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]+", " ").strip();
  }

  /**
   * The command for a short word in a lesson: an answer, {@code n}, {@code h} or {@code quit}.
   *
   * @param open the open question; without one, {@code answer} says so
   */
  public static Optional<String> inLesson(
      String typed, Optional<ScreenPart.Question> open, boolean withVotes) {
    String word = typed.strip();
    if (word.equals("quit")) {
      return Optional.of("lesson quit");
    }
    if (word.matches("[nh]") && open.isEmpty()) {
      return Optional.of(word.equals("n") ? "next" : "hint");
    }
    return command(typed, open.map(ScreenPart.Question::choices).orElseGet(TreeMap::new), withVotes)
        .filter(line -> open.isPresent() || line.matches("answer [a-d]( .*)?"));
  }
}
