// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import sandstore.lab.card.Card;
import sandstore.lessons.card.VerdictCards;
import sandstore.lessons.script.ScreenPart;

/**
 * Writes the verdicts of a lesson, and keeps each one until the reader has seen its card.
 * Thread-safe.
 */
final class LessonVerdicts {
  private static final String OFF_PLAN =
      "This run differed from the question, so it does not test your prediction; `retry` tests it again. In the planned run:";

  /**
   * @param reply lines to print beside the card; mostly empty
   */
  record Unread(int screen, boolean offPlan, Card card, List<String> reply) {}

  private final LessonFolder folder;
  private final LessonText texts;
  private final Queue<Unread> unread = new ConcurrentLinkedQueue<>();

  LessonVerdicts(LessonFolder folder, LessonText texts) {
    this.folder = folder;
    this.texts = texts;
  }

  /**
   * Adds a verdict, and returns its text for the prompt. It may wait for the latest events of the
   * nodes.
   */
  List<String> add(int screen, CheckEvent.Graded graded) {
    ScreenPart.Question question = graded.question();
    if (graded.offPlan()) {
      unread.add(new Unread(screen, true, VerdictCards.ungraded(question, OFF_PLAN), List.of()));
      return texts.aside("your prediction", OFF_PLAN + " " + question.because());
    }
    String seen = graded.evidence().sentence(question, folder.lab());
    Card card =
        texts.audience().isPresent()
            ? VerdictCards.ofClass(
                question,
                graded.answer(),
                texts.audience().votes(question).map(RaisedHands::byChoice).orElse(Map.of()),
                graded.right(),
                seen)
            : VerdictCards.ofLearner(question, graded.answer(), graded.right(), seen);
    List<String> checked = aside(PredictionEvidence.checkerPicture(question, folder));
    unread.add(new Unread(screen, false, card, checked));
    return Stream.of(texts.graded(graded, seen), aside(graded.evidence().tables(question)), checked)
        .flatMap(List::stream)
        .toList();
  }

  private List<String> aside(String markdown) {
    return markdown.isEmpty() ? List.of() : texts.aside("what the lab saw", markdown);
  }

  /** Removes and returns the oldest verdict that was not shown. */
  Optional<Unread> take() {
    return Optional.ofNullable(unread.poll());
  }

  /** This screen starts from its beginning. */
  void forgetFrom(int screen) {
    unread.removeIf(verdict -> verdict.screen() >= screen);
  }

  /** A task starts again, and will test the prediction again. */
  void forgetOffPlan() {
    unread.removeIf(Unread::offPlan);
  }
}
