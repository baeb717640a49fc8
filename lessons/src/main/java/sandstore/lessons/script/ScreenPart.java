package sandstore.lessons.script;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sandstore.lab.card.Card;
import sandstore.lab.reply.Markup;
import sandstore.lab.syntax.UsageException;

/** A part of a screen. */
public sealed interface ScreenPart {
  /** Where it begins in the file, from 1. */
  int line();

  /**
   * Text to be read.
   *
   * @param markdown as it stands in the file
   */
  record Prose(String markdown, int line) implements ScreenPart {}

  /** Commands that the lesson types. */
  record Typing(List<TypedLine> lines, int line) implements ScreenPart {}

  /**
   * A live view to look at.
   *
   * @param view the id of the view
   */
  record Look(String view, String text, int line) implements ScreenPart {}

  /**
   * A question. With {@code when} it is a prediction: it is graded later. Without {@code when} it
   * is graded at once. An answer has a <i>stored form</i>: a letter, a number in its plain
   * spelling, or one line of text.
   *
   * @param choices by letter; empty if it takes a number or a sentence
   * @param right by letter: when this choice is the right one
   * @param number present if it takes a number
   * @param about the concept that it tests, as words joined by {@code -}; empty for none
   * @param evidence what its verdict shows: words such as {@code logs}, or one condition
   */
  record Question(
      String id,
      String text,
      SortedMap<String, String> choices,
      Optional<NamedCondition> when,
      SortedMap<String, NamedCondition> right,
      Optional<ExpectedNumber> number,
      String because,
      String about,
      List<String> evidence,
      int line)
      implements ScreenPart {
    /** The most characters of a sentence. */
    public static final int LONGEST_SENTENCE = 1_000;

    /** What the learner answers with. */
    public enum Kind {
      CHOICE,
      NUMBER,
      /** The teacher reads it. The lab does not grade it. */
      SENTENCE
    }

    public Kind kind() {
      return !choices.isEmpty() ? Kind.CHOICE : number.isPresent() ? Kind.NUMBER : Kind.SENTENCE;
    }

    /**
     * Returns the stored form of an answer.
     *
     * @throws UsageException if the text is no answer to this question
     */
    public String readAnswer(String typed) {
      String line = LessonMarkup.oneLine(typed);
      if (line.isEmpty()) {
        throw new UsageException("the answer is missing", "answer " + letters());
      }
      int length = line.codePointCount(0, line.length());
      if (length > LONGEST_SENTENCE) {
        throw new UsageException(
            "an answer has at most %s characters, and this one has %s"
                .formatted(LONGEST_SENTENCE, length));
      }
      return switch (kind()) {
        case CHOICE -> readLetter(line);
        case NUMBER -> number.orElseThrow().readAnswer(line);
        case SENTENCE -> line;
      };
    }

    private String readLetter(String typed) {
      String letter = typed.toLowerCase(Locale.ROOT).replaceAll("^\\(|[).]$", "");
      if (!choices.containsKey(letter)) {
        throw new UsageException("this is not the letter of a choice", "answer " + letters());
      }
      return letter;
    }

    /** Whether the text is the stored form of an answer to this question. */
    public boolean accepts(String stored) {
      try {
        return readAnswer(stored).equals(stored);
      } catch (UsageException refused) {
        return false;
      }
    }

    /** The grade of an answer; empty for a sentence, and if only the run decides. */
    public Optional<Boolean> isRight(String stored) {
      return number
          .map(expected -> accepts(stored) && expected.contains(stored))
          .or(() -> fixedChoice().map(stored::equals));
    }

    /** The text in Markdown, and each choice as a paragraph. */
    public String withChoices() {
      return Stream.concat(Stream.of(text), choices.keySet().stream().map(this::choice))
          .collect(Collectors.joining("\n\n"));
    }

    /**
     * The right choice or range, and why it is right. Empty for a sentence, and if it is not known.
     *
     * @param byRun the letter that a run has shown to be right
     */
    public String rightAnswer(Optional<String> byRun) {
      return rightAnswer(byRun, "");
    }

    /** The same, with words that follow the answer. */
    public String rightAnswer(Optional<String> byRun, String origin) {
      String why = because.isEmpty() ? "" : ". " + because;
      return number
          .map(ExpectedNumber::range)
          .or(() ->
              fixedChoice()
                  .or(() -> byRun.filter(one -> choices.containsKey(one)))
                  .map(this::choice))
          .map(right -> (why.isEmpty() ? right : right.replaceFirst("\\.$", "")) + origin + why)
          .orElse("");
    }

    /** The same question, whose number has this unit. */
    public Question withUnit(String unit) {
      var named = number.map(old -> new ExpectedNumber(old.value(), old.tolerance(), unit));
      return new Question(id, text, choices, when, right, named, because, about, evidence, line);
    }

    /** The letter of the right choice; empty if only a run decides. */
    public Optional<String> fixedChoice() {
      List<NamedCondition> possible =
          right.values().stream().filter(c -> !c.condition().strip().equals("false")).toList();
      return possible.size() == 1 && possible.getFirst().condition().strip().equals("true")
          ? Optional.of(possible.getFirst().name())
          : Optional.empty();
    }

    /** The field for the answer on a card; empty if the question has choices. */
    public Optional<Card.AnswerField> field() {
      return kind() == Kind.CHOICE
          ? Optional.empty()
          : Optional.of(
              new Card.AnswerField(
                  number.isPresent(), number.map(ExpectedNumber::unit).orElse("")));
    }

    /** The condition whose {@code seen} calls name the events that prove the answer. */
    public Optional<String> evidenceEvents() {
      return evidence.stream().filter(Question::namesEvents).findFirst();
    }

    static boolean namesEvents(String evidence) {
      return evidence.startsWith("seen(");
    }

    /** A stored answer in Markdown: {@code b) Two}, {@code 33 ms}, or the sentence. */
    public String choice(String stored) {
      return switch (kind()) {
        case CHOICE -> Markup.markdown(stored) + ") " + choices.getOrDefault(stored, "");
        case NUMBER -> number.orElseThrow().withUnit(stored);
        case SENTENCE -> Markup.markdown(stored);
      };
    }

    /** What may follow the command {@code answer}: {@code a, b, c}, or a placeholder. */
    public String letters() {
      return kind() == Kind.CHOICE ? String.join(", ", choices.keySet()) : kind().name();
    }

    Question with(String newText, SortedMap<String, String> newChoices, String newBecause) {
      return new Question(
          id, newText, newChoices, when, right, number, newBecause, about, evidence, line);
    }
  }

  /**
   * Something that the learner must do, or that the lesson waits for.
   *
   * @param byLearner false if it becomes true without the learner
   * @param within how long it may take after the last command, at pace real; only tests use this
   *     limit
   * @param offers commands that can be typed while the check of their name is not met
   * @param deadEnds mistakes after which the learner should start the screen again; they change no
   *     check and no grade
   */
  record Task(
      String id,
      boolean byLearner,
      String text,
      Duration within,
      List<NamedCondition> checks,
      List<NamedCondition> offers,
      List<NamedCondition> deadEnds,
      Guidance guidance,
      int line)
      implements ScreenPart {
    Task with(String newText) {
      return new Task(id, byLearner, newText, within, checks, offers, deadEnds, guidance, line);
    }
  }
}
