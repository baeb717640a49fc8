// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.output;

import java.util.ArrayList;
import java.util.List;
import sandstore.lab.CommandContext;
import sandstore.lab.card.Card;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.card.CardDeck;
import sandstore.lessons.script.Lesson;

/**
 * Shows again what the learner has already reached, and runs nothing. An interface that draws cards
 * goes back card by card, and the prompt screen by screen.
 */
public record LessonRecap(Lesson lesson, LessonText texts, LessonCards cards) {
  /**
   * Goes one card or screen back.
   *
   * @throws UsageException at the first one
   */
  public void back(CommandContext context) {
    if (!cards.read(context.showsCards() ? CardDeck::back : CardDeck::toPreviousScreen)) {
      throw new UsageException(
          "this is the first " + (context.showsCards() ? "card" : "screen"), "next goes on");
    }
    if (!context.showsCards()) {
      repeatScreen(context);
    }
  }

  /**
   * Goes one card or screen on. Returns false if the learner is at the newest one already.
   *
   * @param present shows the present step
   */
  public boolean forward(CommandContext context, Runnable present) {
    if (context.showsCards()) {
      return cards.read(CardDeck::forward);
    }
    if (!cards.read(CardDeck::toNextScreen)) {
      cards.toLastCard();
      return false;
    }
    if (cards.read(CardDeck::isInLastScreen)) {
      present.run();
    } else {
      repeatScreen(context);
    }
    return true;
  }

  private void repeatScreen(CommandContext context) {
    List<String> lines = new ArrayList<>(LessonText.heading(lesson, cards.read(CardDeck::screen)));
    for (Card card : cards.read(CardDeck::cardsOfScreen)) {
      lines.addAll(texts.printer().lines(card));
      lines.add("");
    }
    lines.add(Style.DIM.of("  an earlier screen; next goes forward, task returns to your place"));
    texts.printCard(context, lines);
  }
}
