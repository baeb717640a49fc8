// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.card;

import com.google.common.collect.Iterables;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import sandstore.lab.card.Card;
import sandstore.lab.card.CardMark;
import sandstore.lab.card.CardPicture;
import sandstore.lessons.script.CardSpan;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.LessonTexts;
import sandstore.lessons.script.Placeholders;
import sandstore.lessons.script.ScreenPart;

/**
 * The card that a lesson is playing. Its text is shown before its blocks run, so that the reader
 * knows what to watch. But a question, a task and a text with values wait until the lesson has
 * reached them. Not thread-safe.
 */
public final class CardDraft {
  /** The text of a card whose blocks still run. */
  public static final String WAITING = "One moment, please.";

  private final Lesson.Screen screen;
  private final CardSpan span;
  private final IntFunction<ScreenPart> filled;
  private final Map<String, String> markValues = new HashMap<>();
  private final Map<String, String> textValues = new HashMap<>();
  private int reached;

  /**
   * @param filled returns the part of an index with the values that it was shown with
   */
  public CardDraft(Lesson.Screen screen, CardSpan span, IntFunction<ScreenPart> filled) {
    this.screen = screen;
    this.span = span;
    this.filled = filled;
    this.reached = span.first() - 1;
  }

  public CardSpan span() {
    return span;
  }

  /** Whether the card has nothing to read. */
  public boolean isSilent() {
    return CardSplitter.isSilent(screen.parts().subList(span.first(), span.end()));
  }

  /**
   * The lesson has reached this part. The marks get new values; one that is absent now keeps its
   * last value.
   */
  public void reach(int part, Function<String, Optional<String>> value) {
    reached = part;
    span.marks().stream()
        .flatMap(mark -> mark.inputs().stream())
        .forEach(expression ->
            value.apply(expression).ifPresent(now -> markValues.put(expression, now)));
  }

  /** The picture during a task: a mark that has had no value appears as soon as it gets one. */
  public CardPicture pictureDuringTask(Function<String, Optional<String>> value) {
    span.marks().stream()
        .flatMap(mark -> mark.inputs().stream())
        .filter(expression -> !markValues.containsKey(expression))
        .forEach(expression ->
            value.apply(expression).ifPresent(now -> markValues.put(expression, now)));
    return picture();
  }

  /** The text shows this value, so the marks must keep it. */
  public void showsValue(String expression, String value) {
    textValues.put(expression, value);
  }

  /** The task that the lesson has reached last, if no other part has followed. */
  public Optional<ScreenPart.Task> task() {
    return reached >= span.first() && screen.parts().get(reached) instanceof ScreenPart.Task task
        ? Optional.of(task)
        : Optional.empty();
  }

  /** How many cards the text before this part needs. */
  public int cardsBefore(int part) {
    return CardSplitter.split(parts(part), Card.Practice.NONE).size();
  }

  /** One card, or several if the text is too long. */
  public List<Card> cards() {
    int end = reached + 1;
    while (end < span.end() && isKnownInAdvance(screen.parts().get(end))) {
      end++;
    }
    CardPicture picture = picture();
    List<ScreenPart> parts = parts(end);
    return CardSplitter.split(parts, span.practice()).stream()
        .map(card ->
            card.toBuilder()
                .title(screen.title())
                .picture(picture)
                .text(CardSplitter.isSilent(parts) ? WAITING : card.text())
                .build())
        .toList();
  }

  private List<ScreenPart> parts(int end) {
    return IntStream.range(span.first(), end).mapToObj(filled).toList();
  }

  private static boolean isKnownInAdvance(ScreenPart part) {
    return !(part instanceof ScreenPart.Question)
        && !(part instanceof ScreenPart.Task task && task.byLearner())
        && LessonTexts.of(part).stream().allMatch(text -> Placeholders.in(text).isEmpty());
  }

  private CardPicture picture() {
    String view = "";
    for (ScreenPart.Look look :
        Iterables.filter(screen.parts().subList(0, span.end()), ScreenPart.Look.class)) {
      view = look.view();
    }
    List<CardMark> marks =
        span.marks().stream()
            .flatMap(mark -> mark.expand(this::markValue).stream())
            .distinct()
            .toList();
    return new CardPicture(view, span.shown(), screen.focus(), marks, 0);
  }

  private Optional<String> markValue(String expression) {
    return Optional.ofNullable(textValues.get(expression))
        .or(() -> Optional.ofNullable(markValues.get(expression)));
  }
}
