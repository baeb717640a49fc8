// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.input;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sandstore.lab.syntax.CommandLineParser;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.syntax.Word;
import sandstore.lab.text.TypographicCharacters;
import sandstore.lessons.script.ExpectedNumber;
import sandstore.lessons.script.ScreenPart;

/**
 * Recognizes an answer that was typed as a letter, as the words of a choice, as a number or as a
 * sentence. In a choice, case and punctuation do not matter. Pure.
 */
public final class TypedAnswer {
  private static final int MAX_LENGTH = 500;

  private static final Pattern ANSWER = Pattern.compile("(?is)\\h*answer:?\\h+(\\S.*)");

  private TypedAnswer() {}

  /** The command for a line that is no command, if it answers this question. */
  public static Optional<String> command(
      String line, ScreenPart.Question question, boolean takesVotes) {
    return switch (question.kind()) {
      case CHOICE -> command(line, question.choices(), takesVotes);
      case NUMBER ->
          Optional.of(line.strip())
              .filter(ExpectedNumber::beginsWithNumber)
              .map(TypedAnswer::answerWith);
      case SENTENCE -> Optional.empty(); // a mistyped command must not become the answer
    };
  }

  /**
   * The command for a line that the lab must not split into words and commands: the whole text of a
   * choice, or {@code answer} and a sentence without quotes around it.
   */
  public static Optional<String> inFreeWords(String line, ScreenPart.Question question) {
    if (question.kind() != ScreenPart.Question.Kind.SENTENCE) {
      return wholeChoice(line, question.choices());
    }
    Matcher answer = ANSWER.matcher(line);
    return answer.matches() && !needsNoQuotes(line)
        ? Optional.of(answerWith(answer.group(1)))
        : Optional.empty();
  }

  /** Whether the first command has its sentence in quotes, or only options such as --help. */
  private static boolean needsNoQuotes(String line) {
    try {
      List<String> words =
          CommandLineParser.parse(line).getFirst().arguments().stream()
              .map(Word::typed)
              .filter(word -> !word.matches("--|--json|--help|-h"))
              .toList();
      return words.isEmpty()
          ? line.matches("[^#;&]*")
          : words.size() == 1 && words.getFirst().matches("(?s)['\"].*['\"]");
    } catch (UsageException openQuote) {
      return false;
    }
  }

  private static String answerWith(String text) {
    return "answer -- " + TypographicCharacters.quoted(text);
  }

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
    return open.isPresent()
        ? command(typed, open.get(), withVotes)
        : command(typed, Map.of(), withVotes).filter(line -> line.matches("answer [a-d]( .*)?"));
  }
}
