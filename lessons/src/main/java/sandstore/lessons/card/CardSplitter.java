// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.card;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sandstore.lab.card.Card;
import sandstore.lessons.script.CardSpan;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.LessonTexts;
import sandstore.lessons.script.Placeholders;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.script.TypedLine;

/** Makes cards of the parts of a lesson. They have no position and no picture yet. Pure. */
public final class CardSplitter {
  private CardSplitter() {}

  /**
   * One card for the parts, or several if they are too long. A question stays with its choices, and
   * a task with its checklist.
   *
   * @param parts of one {@link CardSpan}, with their values
   */
  public static List<Card> split(List<ScreenPart> parts, Card.Practice practice) {
    Card whole = whole(parts, practice);
    if (CardLines.fits(whole)) {
      return List.of(whole);
    }
    int last = parts.size() - 1;
    if (whole.kind() != Card.Kind.TEXT) {
      List<Card> cards = prose(TextBreaks.pieces(text(parts.subList(0, last)), Card.ROWS));
      cards.add(whole(parts.subList(last, last + 1), practice));
      return cards;
    }
    List<Card> cards = prose(TextBreaks.pieces(whole.text(), Card.ROWS));
    if (!cards.isEmpty()) {
      Card end = whole.toBuilder().text(cards.get(cards.size() - 1).text()).build();
      if (whole.checklist().isEmpty() || CardLines.fits(end)) {
        cards.set(cards.size() - 1, end);
        return cards;
      }
    }
    cards.add(whole.toBuilder().text("").build());
    return cards;
  }

  /** A verdict, and more cards if its explanation is too long. */
  public static List<Card> splitVerdict(Card verdict) {
    int room = Card.ROWS - CardLines.height(verdict.toBuilder().text("").build());
    List<Card> cards = prose(TextBreaks.pieces(verdict.text(), Math.max(1, room)));
    if (cards.isEmpty()) {
      return List.of(verdict);
    }
    cards.replaceAll(
        card -> card.toBuilder().kind(Card.Kind.VERDICT).title(verdict.title()).build());
    cards.set(0, verdict.toBuilder().text(cards.get(0).text()).build());
    return cards;
  }

  /** The parts of a card with values of a typical length, to measure it before a run. */
  public static List<ScreenPart> sample(Lesson lesson, Lesson.Screen screen, CardSpan span) {
    return screen.parts().subList(span.first(), span.end()).stream()
        .map(part -> LessonTexts.map(part, text -> sample(lesson, text)))
        .toList();
  }

  static String sample(Lesson lesson, String text) {
    return lesson.takesValues()
        ? Placeholders.fill(
            text, brace -> Optional.of(brace.phrase().isEmpty() ? "node1" : brace.phrase()))
        : text;
  }

  /**
   * Whether the parts have neither text nor a visible command, so that a reader need not stop at
   * them.
   */
  public static boolean isSilent(List<ScreenPart> parts) {
    Card card = whole(parts, Card.Practice.NONE);
    return card.kind() == Card.Kind.TEXT && card.text().isEmpty();
  }

  /** One part as a card, whatever its length. */
  public static Card of(ScreenPart part) {
    return whole(List.of(part), Card.Practice.NONE);
  }

  /** All parts on one card, whatever its length. */
  static Card whole(List<ScreenPart> parts, Card.Practice practice) {
    Card.Builder card = Card.builder(Card.Kind.TEXT).text(text(parts));
    ScreenPart last = parts.isEmpty() ? null : parts.get(parts.size() - 1);
    if (last instanceof ScreenPart.Question question) {
      return card.kind(Card.Kind.QUESTION)
          .field(question.field())
          .choices(
              question.choices().entrySet().stream()
                  .map(choice -> new Card.Option(choice.getKey(), choice.getValue(), false))
                  .toList())
          .build();
    }
    if (last instanceof ScreenPart.Task task) {
      card.checklist(
          task.checks().stream().map(check -> open(check.name().replace('-', ' '))).toList());
      if (task.byLearner()) {
        return card.kind(Card.Kind.TASK).build();
      }
    } else {
      card.practice(practice)
          .checklist(
              switch (practice) {
                case NONE -> List.of();
                case SELECT -> List.of(open("a node is selected"));
                case CLOCK_STOP -> List.of(open("the clock is stopped"));
                case CLOCK_RUN -> List.of(open("the clock runs"));
              });
    }
    return (text(parts).isEmpty() ? card.text(typed(parts)) : card).build();
  }

  private static Card.Tick open(String label) {
    return new Card.Tick(Card.TickState.OPEN, label);
  }

  private static String text(List<ScreenPart> parts) {
    return parts.stream()
        .flatMap(part -> LessonTexts.of(part).stream().limit(1))
        .filter(text -> !text.isBlank())
        .collect(Collectors.joining("\n\n"));
  }

  private static String typed(List<ScreenPart> parts) {
    String lines =
        parts.stream()
            .flatMap(part ->
                part instanceof ScreenPart.Typing typing
                    ? typing.lines().stream()
                    : Stream.<TypedLine>empty())
            .filter(TypedLine::isShown)
            .map(line -> "`" + line.text() + "`")
            .collect(Collectors.joining(", "));
    return lines.isEmpty() ? "" : "The lesson types " + lines + ".";
  }

  private static List<Card> prose(List<String> pieces) {
    return pieces.stream()
        .map(piece -> Card.builder(Card.Kind.TEXT).text(piece).build())
        .collect(Collectors.toCollection(ArrayList::new));
  }
}
