// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.screen;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import sandstore.lab.card.Card;
import sandstore.lab.reply.Style;
import sandstore.lessons.card.CardLines;
import sandstore.lessons.page.MarkdownText;
import sandstore.shell.reply.WrappedLines;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Glyphs;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.draw.StyledText;

/** Draws a card in a border, with its title and its place in the lesson. Pure. */
final class CardBox {
  private final Card card;
  private final int columns;
  private final List<CardLines.Row> rows = new ArrayList<>();
  private final int firstNoticeRow;

  /** Lays the card out for a box of this width. */
  CardBox(Card card, int columns) {
    this.card = card;
    this.columns = columns;
    int room = columns - CardLayout.BORDER_COLUMNS;
    CardLines.of(card, room).forEach(row -> add(row.styled(), row.choice(), room));
    firstNoticeRow = rows.size();
    MarkdownText.lines(card.notice(), room + 1).forEach(line -> add(line, "", room));
  }

  /** Markdown wraps no block of code, and counts a wide character as one column. */
  private void add(String styled, String choice, int room) {
    WrappedLines.lines(styled, room).forEach(line -> rows.add(new CardLines.Row(line, choice)));
  }

  boolean isFor(Card other, int width) {
    return columns == width && card.equals(other);
  }

  /** The rows of the whole box. */
  int height() {
    return rows.size() + 2;
  }

  /**
   * Draws the box, with its text from the row {@code first} on.
   *
   * @param focused whether the card and its command line have the keys
   */
  void draw(Canvas box, int first, boolean focused) {
    box.frame(focused ? Canvas.Line.HEAVY : Canvas.Line.SOFT, focused ? border() : Ink.FRAME);
    drawHeading(box, focused);
    Canvas inside = box.part(2, 1, box.width() - CardLayout.BORDER_COLUMNS, box.height() - 2);
    for (int i = first; i < rows.size(); i++) {
      CardLines.Row row = rows.get(i);
      StyledText.draw(
          inside, 0, i - first, row.styled(), i < firstNoticeRow ? Ink.PLAIN : Ink.WARN);
      if (card.asks() && !row.choice().isEmpty()) {
        inside
            .part(0, i - first, Glyphs.width(Style.strip(row.styled())), 1)
            .onClick(new CardControl.AnswerClick(row.choice()));
      }
    }
  }

  private void drawHeading(Canvas box, boolean focused) {
    String title = " " + Style.sanitize(card.title()) + (waitsForLearner() ? " · your turn " : " ");
    String name = card.where().name();
    String number =
        card.number() > 0 && card.count() > 0 ? card.number() + " of " + card.count() : "";
    int room = box.width() - CardLayout.BORDER_COLUMNS;
    // The title matters more than the place.
    String place =
        Stream.of(number.isEmpty() ? name : name + " · " + number, number)
            .filter(text -> !text.isEmpty() && Glyphs.width(title + text) + 3 <= room)
            .findFirst()
            .map(text -> " " + text + " ")
            .orElse("");
    box.fitted(2, 0, title.isBlank() ? "" : title, room, focused ? Ink.FOCUS : Ink.TITLE);
    box.textTo(box.width() - 2, 0, place, Ink.DIM);
  }

  private boolean waitsForLearner() {
    return card.kind() == Card.Kind.TASK && card.onward().isEmpty();
  }

  /** Whether the learner has just completed the task of this card. */
  static boolean isDone(Card card) {
    return card.kind() == Card.Kind.TASK
        && !card.earlier()
        && card.onward().equals("next")
        && card.checklist().stream().allMatch(tick -> tick.state() == Card.TickState.TICKED);
  }

  private Ink border() {
    if (isDone(card)) {
      return Ink.GOOD;
    }
    return switch (card.verdict().map(Card.Judgement::ruling).orElse(Card.Ruling.UNGRADED)) {
      case RIGHT -> Ink.GOOD;
      case WRONG -> Ink.WARN;
      case UNGRADED -> Ink.FOCUS;
    };
  }
}
