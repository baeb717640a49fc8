package sandstore.lessons.script;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import sandstore.lab.reply.Markup;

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
   * A question with choices. With {@code when} it is a prediction: it is graded later. Without
   * {@code when} it is graded at once.
   *
   * @param choices by letter
   * @param right by letter: when this choice is the right one
   * @param about the concept that it tests, as words joined by {@code -}; empty for none
   * @param evidence what its verdict shows: words such as {@code logs}, or one condition
   */
  record Question(
      String id,
      String text,
      SortedMap<String, String> choices,
      Optional<NamedCondition> when,
      SortedMap<String, NamedCondition> right,
      String because,
      String about,
      List<String> evidence,
      int line)
      implements ScreenPart {
    /** The condition whose {@code seen} calls name the events that prove the answer. */
    public Optional<String> evidenceEvents() {
      return evidence.stream().filter(Question::namesEvents).findFirst();
    }

    static boolean namesEvents(String evidence) {
      return evidence.startsWith("seen(");
    }

    /** A choice with its letter: {@code b) Two}. */
    public String choice(String letter) {
      return Markup.markdown(letter) + ") " + choices.getOrDefault(letter, "");
    }

    /** The letters of its choices: {@code a, b, c}. */
    public String letters() {
      return String.join(", ", choices.keySet());
    }

    Question with(String newText, SortedMap<String, String> newChoices, String newBecause) {
      return new Question(id, newText, newChoices, when, right, newBecause, about, evidence, line);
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
