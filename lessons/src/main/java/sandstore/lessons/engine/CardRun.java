// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine;

import java.util.Collections;
import java.util.Comparator;
import sandstore.lab.Lab;
import sandstore.lab.card.Card;
import sandstore.lab.reply.CommandResult;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.script.TypedLine;

/**
 * Plays a built-in lesson card by card, as a learner does in the picture. It types the solutions,
 * and shows each card to an observer.
 */
public final class CardRun {
  private final Lab lab;
  private final Lesson lesson;
  private final CardObserver observer;

  /** Stands in for an interface that draws cards. */
  public interface CardObserver {
    /** Runs a line that the learner types. */
    CommandResult type(String line);

    /** The lesson waits at this card. A task comes twice: open, and done. */
    void read(Card card);
  }

  CardRun(Lab lab, Lesson lesson, CardObserver observer) {
    this.lab = lab;
    this.lesson = lesson;
    this.observer = observer;
  }

  void play() throws TrialException, InterruptedException {
    lab.showCards(true);
    type(
        lesson.kind()
            + " start "
            + lesson.id()
            + (lesson.isPuzzle() ? " --seed " + lesson.seed() : ""));
    LessonSession session = LessonSession.in(lab);
    long grades = 0;
    Card card = lab.card();
    for (; card.kind() != Card.Kind.END; card = lab.card()) {
      observer.read(card);
      grades +=
          card.verdict().filter(verdict -> verdict.ruling() != Card.Ruling.UNGRADED).isPresent()
              ? 1
              : 0;
      leave(card, session);
    }
    observer.read(card);
    long questions =
        lesson.screens().stream()
            .flatMap(screen -> screen.parts(ScreenPart.Question.class))
            .count();
    if (grades != questions) {
      throw new TrialException(grades + " of " + questions + " questions were graded");
    }
  }

  private void leave(Card card, LessonSession session) throws TrialException, InterruptedException {
    if (card.asks()) {
      // The verdict repeats the answer, so the longest one makes the longest card.
      type(
          "answer "
              + Collections.max(
                      card.choices(), Comparator.comparingInt(choice -> choice.text().length()))
                  .letter());
      return;
    }
    if (session.wanted().orElse(null) instanceof ScreenPart.Task task
        && !card.checklist().isEmpty()
        && card.practice() == Card.Practice.NONE) {
      complete(task, card, session);
    }
    if (!lab.card().notice().isEmpty()) {
      throw new TrialException("card " + card.number() + ": " + lab.card().notice());
    }
    // A reader is slower than the last events of a scene.
    if (session.hasOnlyTextLeft()
        && (session.wanted().isEmpty() || card.kind() == Card.Kind.TASK)) {
      for (String question : session.answered()) {
        var unused = SolutionRun.awaitGrade(lesson, question, session.evaluator());
      }
    }
    type("next");
  }

  private void complete(ScreenPart.Task task, Card card, LessonSession session)
      throws TrialException, InterruptedException {
    CheckEvaluator evaluator = session.evaluator();
    if (card.kind() == Card.Kind.TASK) {
      for (TypedLine line : SolutionRun.solution(lesson, task, evaluator)) {
        SolutionRun.requireExpectedOutcome(
            lesson,
            line,
            line.isShown() ? observer.type(line.text()) : lab.run(line.text(), reply -> {}));
      }
      SolutionRun.awaitDone(lesson, task, evaluator);
      observer.read(lab.card());
    } else if (!card.notice().isEmpty()) {
      SolutionRun.awaitDone(lesson, task, evaluator);
    }
  }

  private void type(String line) throws TrialException {
    SolutionRun.requireExpectedOutcome(lesson, new TypedLine(line, false, 0), observer.type(line));
  }
}
