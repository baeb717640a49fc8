// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.output;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import sandstore.lab.Lab;
import sandstore.lab.card.Card;
import sandstore.lab.card.CardPicture;
import sandstore.lab.cluster.Cluster;
import sandstore.lessons.card.CardCounts;
import sandstore.lessons.card.CardDeck;
import sandstore.lessons.card.CardDraft;
import sandstore.lessons.card.CardSplitter;
import sandstore.lessons.card.VerdictCards;
import sandstore.lessons.catalog.LearnerProgress;
import sandstore.lessons.engine.checks.CheckEvaluator;
import sandstore.lessons.engine.checks.ScreenChecks;
import sandstore.lessons.engine.checks.TaskHelp;
import sandstore.lessons.script.CardSpan;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;

/**
 * Keeps the cards of a lesson while it plays. The player reports what it has reached, and any
 * thread may ask for the reader's card. A card that the reader leaves keeps its ticks, and the
 * moment of its picture.
 */
public final class LessonCards {
  private final Lab lab;
  private final Lesson lesson;
  private final RunValues values;
  private final ScreenChecks checks;
  private final CardCounts counts;
  private final CardDeck deck = new CardDeck();
  private int screen;

  /** The card that the lesson plays or has played last; null before the first one of a screen. */
  private @Nullable CardDraft draft;

  /** The checks that belong to the draft; null once another step has followed it. */
  private @Nullable CheckEvaluator evaluator;

  private boolean summaryShown;

  /** The cluster whose events the moments of the cards refer to. */
  private Optional<Cluster> cluster = Optional.empty();

  public LessonCards(Lab lab, Lesson lesson, RunValues values, ScreenChecks checks) {
    this.lab = lab;
    this.lesson = lesson;
    this.values = values;
    this.checks = checks;
    this.counts = new CardCounts(lesson);
    deck.add(0, 0, List.of(waiting()));
  }

  /**
   * A screen begins, or begins again at this part. Until its first card opens, a placeholder is
   * shown.
   */
  public synchronized void begin(int number, int part) {
    leave();
    screen = number;
    draft = null;
    summaryShown = false;
    deck.removeFrom(number, part);
    addPassedCards(part);
    deck.add(number, part, List.of(waiting()));
  }

  private Card waiting() {
    return Card.builder(Card.Kind.TEXT).title(lesson.title()).text(CardDraft.WAITING).build();
  }

  /** A learner who returns to a lesson can read its earlier cards, too. */
  private void addPassedCards(int part) {
    for (int number = 0; number <= screen; number++) {
      for (CardSpan span : lesson.screens().get(number).cards()) {
        CardDraft passed = draftOf(number, span);
        if ((number == screen && span.end() > part)
            || passed.isSilent()
            || deck.has(number, span.first())) {
          continue;
        }
        passed.reach(span.end() - 1, expression -> Optional.empty());
        deck.add(
            number,
            span.first(),
            passed.cards().stream()
                .map(card ->
                    CardDeck.ofEarlierCluster(card.toBuilder().checklist(List.of()).build()))
                .toList());
        if (values.shown(number, span.end() - 1) instanceof ScreenPart.Question question
            && (number < screen || question.when().isEmpty())) {
          deck.add(
              number,
              span.first(),
              CardSplitter.splitVerdict(
                  VerdictCards.ungraded(question, "You have passed this question.")));
        }
      }
    }
  }

  private CardDraft draftOf(int number, CardSpan span) {
    return new CardDraft(lesson.screens().get(number), span, part -> values.shown(number, part));
  }

  /** Opens the card of this part again, with the values of a restored cluster. */
  public synchronized void reopen(int number, int part) {
    int first = lesson.screens().get(number).cardOf(part).first();
    values.forgetFrom(number, first);
    for (int earlier = first; earlier < part; earlier++) {
      values.show(number, earlier, checks::value);
    }
    begin(number, first);
    open(part);
  }

  /** Opens the card of this part. */
  public synchronized void open(int part) {
    CardSpan span = lesson.screens().get(screen).cardOf(part);
    leave();
    deck.removeFrom(screen, span.first());
    draft = draftOf(screen, span);
    evaluator = checks.evaluator();
    draft.reach(part - 1, checks::value);
    deck.add(screen, span.first(), draft.cards());
  }

  /** Computes the values and the marks of a part of the open card, shows it, and returns it. */
  public synchronized ScreenPart reach(int part) {
    CardDraft open = Objects.requireNonNull(draft);
    ScreenPart read =
        values.show(
            screen,
            part,
            expression -> {
              Optional<String> value = checks.value(expression);
              value.ifPresent(text -> open.showsValue(expression, text));
              return value;
            });
    open.reach(part, checks::value);
    if (evaluator != null) {
      noticeNewCluster();
      deck.replaceLastStep(open.cards());
    }
    return read;
  }

  /**
   * Whether the text before this part of the open card was split, and the reader has not reached
   * its end.
   */
  public synchronized boolean hasUnreadTextBefore(int part) {
    return draft != null && evaluator != null && deck.reachedInLastStep() < draft.cardsBefore(part);
  }

  /** Shows the summary that follows the guided screens, or the last screen. */
  public synchronized void showSummary(LearnerProgress progress) {
    boolean last = screen + 1 == lesson.screens().size();
    String markdown = LessonSummary.after(screen, lesson, progress);
    List<Card> pages =
        CardSplitter.split(List.of(new ScreenPart.Prose(markdown, 0)), Card.Practice.NONE);
    CardPicture before = deck.lastStep().get(0).picture();
    follow(
        IntStream.range(0, pages.size())
            .mapToObj(page ->
                pages.get(page).toBuilder()
                    .title((last ? "Done: " : "") + lesson.title())
                    .kind(last && page + 1 == pages.size() ? Card.Kind.END : Card.Kind.TEXT)
                    .build())
            .toList(),
        new CardPicture("", before.parts(), before.focus(), List.of(), 0));
    summaryShown = true;
  }

  /** Whether the present screen has shown its summary. */
  public synchronized boolean hasSummary() {
    return summaryShown;
  }

  /**
   * Shows a verdict with the picture of the card before it.
   *
   * @param moment the order of the event that the verdict describes; 0 for that card's moment
   */
  public synchronized void showVerdict(Card verdict, long moment) {
    CardPicture picture = current(deck.lastStep().get(0)).picture();
    follow(CardSplitter.splitVerdict(verdict), moment == 0 ? picture : picture.at(moment));
  }

  private void follow(List<Card> cards, CardPicture picture) {
    leave();
    deck.add(
        screen,
        draft == null ? 0 : draft.span().first(),
        cards.stream().map(card -> card.toBuilder().picture(picture).build()).toList());
  }

  private void leave() {
    long now = lab.view().order();
    deck.replaceLastStep(
        deck.lastStep().stream()
            .map(this::current)
            .map(card ->
                card.toBuilder()
                    .picture(card.picture().moment() == 0 ? card.picture().at(now) : card.picture())
                    .checklist(card.practice() == Card.Practice.NONE ? card.checklist() : List.of())
                    .practice(Card.Practice.NONE)
                    .build())
            .toList());
    if (draft == null || (evaluator != null && draft.isSilent())) {
      deck.removeLastStep();
    }
    evaluator = null;
    noticeNewCluster();
  }

  private void noticeNewCluster() {
    if (!cluster.equals(lab.cluster())) {
      if (cluster.isPresent()) {
        deck.forgetPictures();
      }
      cluster = lab.cluster();
    }
  }

  /** A card of the last step with its ticks, its answer and its moment as they are now. */
  private Card current(Card card) {
    if (draft == null || evaluator == null) {
      return card;
    }
    CardPicture picture =
        draft.task().isPresent() ? draft.pictureDuringTask(checks::value) : card.picture();
    Card.Builder now = card.toBuilder().picture(picture.at(evaluator.moment(draft.span())));
    if (draft.task().isPresent()
        && !card.checklist().isEmpty()
        && card.practice() == Card.Practice.NONE) {
      now.checklist(
          CardControls.checklist(evaluator.statuses(draft.task().get().id()), TaskHelp::name));
    }
    if (lesson.screens().get(screen).parts().get(draft.span().end() - 1)
        instanceof ScreenPart.Question question) {
      String answer = evaluator.answerTo(question.id()).orElse("");
      now.choices(
          card.choices().stream()
              .map(choice ->
                  new Card.Option(choice.letter(), choice.text(), choice.letter().equals(answer)))
              .toList());
    }
    return now.build();
  }

  /** The reader's card. Its line to go on is set only if a later card exists already. */
  public synchronized Card card() {
    Card card = numberedCard();
    return withKeptMoment(deck.isInLastStep() ? current(card) : card)
        .onward(deck.isAtLastCard() ? "" : "next")
        .build();
  }

  /** The reader's card with its number, but without the present state of its checks. */
  public synchronized Card numberedCard() {
    int coming =
        counts.after(screen, draft == null ? 0 : draft.span().first())
            - deck.verdicts(screen)
            - (summaryShown ? 1 : 0);
    boolean ended = summaryShown && screen + 1 == lesson.screens().size();
    return deck.card(ended ? 0 : Math.max(1, coming));
  }

  /**
   * The lab keeps only recent events. Without those of its moment, a card has the live picture and
   * no marks.
   */
  private Card.Builder withKeptMoment(Card card) {
    CardPicture picture = card.picture();
    boolean kept =
        picture.moment() == 0
            || (cluster.equals(lab.cluster())
                && lab.timeline().filter(events -> events.first() <= picture.moment()).isPresent());
    return card.toBuilder()
        .picture(
            kept
                ? picture
                : new CardPicture(picture.view(), picture.parts(), picture.focus(), List.of(), 0));
  }

  /** Moves the reader among the cards, or reads the place. */
  public synchronized <T> T read(Function<CardDeck, T> action) {
    return action.apply(deck);
  }

  public synchronized void toLastCard() {
    deck.toLastCard();
  }
}
