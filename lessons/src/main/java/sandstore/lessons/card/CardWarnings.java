// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.card;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sandstore.lab.card.Card;
import sandstore.lab.reply.Style;
import sandstore.lessons.script.CardSpan;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.LintError;
import sandstore.lessons.script.ScreenPart;

/** Finds the cards that are too large for a terminal of 80x24. Such a lesson still plays. Pure. */
public final class CardWarnings {
  /** The answer and the evidence need the other lines of a verdict. */
  private static final int EXPLANATION_ROWS = 4;

  private CardWarnings() {}

  /**
   * The warnings, in the order of the file. Before format 4, only a card that cannot be split gets
   * one.
   */
  public static List<LintError> of(Lesson lesson) {
    List<LintError> warnings = new ArrayList<>();
    for (Lesson.Screen screen : lesson.screens()) {
      for (CardSpan span : screen.cards()) {
        List<ScreenPart> parts = CardSplitter.sample(lesson, screen, span);
        List<Card> cards =
            lesson.format() < 4
                ? CardSplitter.split(parts, span.practice())
                : List.of(CardSplitter.whole(parts, span.practice()));
        cards.stream()
            .flatMap(card -> problem(card, lesson.format()).stream())
            .forEach(problem -> warnings.add(warning(lesson, parts.get(0), problem)));
        if (lesson.format() >= 4
            && parts.get(parts.size() - 1) instanceof ScreenPart.Question question) {
          int rows = CardLines.height(CardSplitter.sample(lesson, question.because()));
          if (rows > EXPLANATION_ROWS) {
            warnings.add(
                warning(
                    lesson,
                    question,
                    "because has "
                        + rows
                        + " lines, but "
                        + EXPLANATION_ROWS
                        + " fit below the verdict; shorten it"));
          }
        }
      }
    }
    return warnings;
  }

  private static Optional<String> problem(Card card, int format) {
    List<CardLines.Row> rows = CardLines.of(card, Card.COLUMNS);
    if (rows.size() > Card.ROWS) {
      return Optional.of(
          "this card has "
              + rows.size()
              + " lines, but "
              + Card.ROWS
              + " fit at 80x24; shorten it"
              + (format < 4 ? "" : ", or split it with <!-- card -->"));
    }
    int widest = rows.stream().mapToInt(row -> Style.strip(row.styled()).length()).max().orElse(0);
    return widest > Card.COLUMNS
        ? Optional.of(
            "a line of this card has " + widest + " columns, but " + Card.COLUMNS + " fit at 80x24")
        : Optional.empty();
  }

  private static LintError warning(Lesson lesson, ScreenPart part, String message) {
    return new LintError(lesson.file(), part.line(), 1, message).asWarning();
  }
}
