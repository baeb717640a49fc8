// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.review;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import sandstore.lab.CommandContext;
import sandstore.lab.Lab;
import sandstore.lab.card.Card;
import sandstore.lab.card.CardPosition;
import sandstore.lab.reply.Markup;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.ScreenResult;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.catalog.LearnerProgress;
import sandstore.lessons.engine.input.Audience;
import sandstore.lessons.engine.input.CardSequence;
import sandstore.lessons.engine.input.TypedAnswer;
import sandstore.lessons.engine.output.CardPrinter;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.work.PracticeProgress;

/**
 * Asks the missed predictions again. Each has cards for its situation, its question, the verdict
 * and the explanation. It needs no cluster, because the learner's own run has decided the answer.
 * It changes no grade.
 */
public final class Review implements CardSequence {
  private final Lab lab;
  private final List<MissedPrediction> missed;
  private volatile int index;
  private volatile Card card = Card.NONE;

  /** The cards of the present prediction that the learner has not reached. */
  private final Deque<Card> coming = new ArrayDeque<>();

  /**
   * @param onCard whether a card shows the same text
   */
  @ResultKind("review")
  record Shown(@Nullable Boolean onCard, List<String> text) {}

  /** {@code missed} must not be empty. */
  Review(Lab lab, List<MissedPrediction> missed) {
    this.lab = lab;
    this.missed = missed;
  }

  /** The review that is in front in this lab. */
  public static Optional<Review> in(Lab lab) {
    return lab.extension().front().filter(Review.class::isInstance).map(Review.class::cast);
  }

  /** Puts the review in front, and shows the situation of the present prediction. */
  synchronized void showSituation(CommandContext context) {
    lab.extension().setQuiz(this);
    List<Card.Option> options =
        question().choices().entrySet().stream()
            .map(choice -> new Card.Option(choice.getKey(), choice.getValue(), false))
            .toList();
    coming.clear();
    addTexts(cards().situation());
    coming.add(
        builder(Card.Kind.QUESTION)
            .text(cards().question())
            .choices(options)
            .field(question().field())
            .back("back")
            .build());
    advance(context);
  }

  private ReviewCards cards() {
    return new ReviewCards(missed.get(index), lab.home());
  }

  private void addTexts(List<String> pages) {
    pages.forEach(page -> coming.add(builder(Card.Kind.TEXT).text(page).onward("next").build()));
  }

  /** Shows the next card; at a prompt, all that are left. */
  private void advance(CommandContext context) {
    do {
      show(context, coming.remove());
    } while (!context.showsCards() && !coming.isEmpty());
  }

  @Override
  public void back(CommandContext context) {
    showSituation(context);
  }

  @Override
  public void task(CommandContext context) {
    showSituation(context);
  }

  /** Shows the next card. An open question stays for a later review. */
  @Override
  public synchronized void next(CommandContext context) throws InterruptedException {
    if (!coming.isEmpty()) {
      advance(context);
    } else if (index + 1 < missed.size()) {
      index++;
      showSituation(context);
    } else {
      close();
      context.propagateFailure(context.run("course", context::reply));
    }
  }

  /**
   * Takes a letter, the words of a choice, or a number. A right answer removes the prediction from
   * later reviews.
   *
   * @throws UsageException if no question is open, or the words are no answer
   */
  @Override
  public synchronized void answer(CommandContext context, List<String> words) throws IOException {
    if (!card.asks()) {
      throw new UsageException("no question is open", "next goes on");
    }
    ScreenPart.Question question = question();
    String letter = new Audience(false).readAnswer(question, words);
    LearnerProgress.Prediction graded = missed.get(index).graded();
    boolean right = question.isRight(letter).orElse(letter.equals(graded.was()));
    if (right) {
      new PracticeProgress(lab.home()).finish(missed.get(index).progressName());
    }
    var verdict =
        new Card.Judgement(
            right ? Card.Ruling.RIGHT : Card.Ruling.WRONG,
            (right ? "**Right.** You said " : "**Not quite.** You said " + letter + ". It was ")
                + question.choice(right ? letter : graded.was()),
            "");
    coming.add(
        builder(Card.Kind.VERDICT)
            .verdict(verdict)
            .text(question.because())
            .notice(
                "In the lesson you said "
                    + Markup.markdown(graded.said())
                    + ". That answer stays the graded one.")
            .onward("next")
            .build());
    addTexts(cards().explanation());
    advance(context);
  }

  private ScreenPart.Question question() {
    return missed.get(index).question();
  }

  private Card.Builder builder(Card.Kind kind) {
    CardPosition where = new CardPosition(Card.REVIEW, (index + 1) + "/" + missed.size());
    return Card.builder(kind)
        .where(kind == Card.Kind.QUESTION ? where.asking() : where)
        .title("Review: " + missed.get(index).lesson().title())
        .number(index + 1)
        .count(missed.size())
        .actions(List.of("review quit"));
  }

  private void show(CommandContext context, Card next) {
    card = next.toBuilder().suggestion(context.showsCards() ? "" : next.onward()).build();
    List<String> text = new ArrayList<>(new CardPrinter(lab::columns).lines(card));
    text.add("");
    context.result(
        new ScreenResult.LessonProse(true),
        new Shown(true, text.stream().map(Style::strip).toList()),
        text);
  }

  @Override
  public Card card() {
    return card;
  }

  @Override
  public CardPosition where() {
    return card.where();
  }

  @Override
  public Optional<String> rewrite(String typed) {
    return typed.strip().matches("quit|q")
        ? Optional.of("review quit")
        : TypedAnswer.command(typed, question(), false);
  }

  @Override
  public Optional<String> answerIn(String line) {
    return TypedAnswer.wholeChoice(line, question().choices());
  }

  @Override
  public Optional<UsageException> veto(CommandSpec command) {
    return Optional.empty();
  }

  @Override
  public void close() {
    lab.extension().setQuiz(null);
  }
}
