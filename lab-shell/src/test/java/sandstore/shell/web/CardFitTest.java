// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lab.ClassPoll;
import sandstore.lab.card.Card;
import sandstore.lab.card.CardPosition;
import sandstore.lessons.card.CardLines;
import sandstore.lessons.card.CardSplitter;
import sandstore.lessons.card.VerdictCards;
import sandstore.lessons.catalog.LessonCatalog;
import sandstore.lessons.script.CardSpan;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;

/** The longest cards of the course fit a projector and a phone, in letters that can be read. */
@Tag("slow")
final class CardFitTest {
  private static final int LONGEST = 3;

  /** Draws each card in place of the lab's own, and returns those that do not fit. */
  private static final String MISFITS =
"""
const [cards, smallestFont] = arguments;
const {view} = source.newest;
return JSON.parse(cards).flatMap(card => {
  const polls = [{id: 'poll', answers: 120}];
  source.newest = {...source.newest, view: {...view, lesson: {card, polls}}};
  draw();
  const body = $('card-body');
  const box = $('lesson').getBoundingClientRect();
  const font = parseFloat(getComputedStyle(body).fontSize);
  const fits = body.scrollHeight <= body.clientHeight && body.scrollWidth <= body.clientWidth
    && box.height > 0 && box.top >= 0 && box.bottom <= innerHeight && box.right <= innerWidth;
  return fits && font >= smallestFont ? [] : [`${font} px: ${body.textContent}`];
}).join('\\n');\
""";

  @TempDir private Path folder;

  @Test
  void theLongestCardOfEachKindFits() {
    try (Browser browser = Browser.withReducedMotion();
        WebLab web = new WebLab(folder)) {
      List<Card> cards =
          longest(LessonCatalog.graded().stream().flatMap(CardFitTest::cards).toList());
      assertThat(cards).extracting(Card::kind).contains(Card.Kind.values());
      cards.addAll(longest(drillCards(web)));
      String json =
          new String(
              PageJson.line(cards.stream().map(CardFitTest::presented).toList()),
              StandardCharsets.UTF_8);
      web.ok("up basic");

      browser.resize(1366, 768);
      browser.open(web.acting);
      browser.find("#node1");
      assertThat(browser.driver.executeScript(MISFITS, json, 20)).as("projector").isEqualTo("");

      browser.resize(360, 640);
      browser.open(web.looking);
      browser.find("#node1");
      assertThat(browser.driver.executeScript(MISFITS, json, 14)).as("phone").isEqualTo("");
      assertThat(browser.errors()).isEmpty();
    }
  }

  private static Map<String, Object> presented(Card card) {
    Card.Builder shown =
        card.toBuilder()
            .presented(true)
            .where(new CardPosition("lesson", "1/4").asking())
            .number(12)
            .count(34)
            .actions(List.of("hint", "undo", "retry", "solution", "skip"));
    ClassPoll prediction =
        new ClassPoll("What happens?", Map.of("a", "This.", "b", "That."), letter -> letter);
    prediction.close(card.kind() == Card.Kind.TASK ? Map.of("a", 70, "b", 50) : Map.of());
    return new CardFields(shown.build(), Optional.of(prediction), false, Optional.empty()).toMap();
  }

  /** Of each kind, those with the most letters and those with the most lines. */
  private static List<Card> longest(List<Card> all) {
    List<ToIntFunction<Card>> lengths =
        List.of(card -> card.toString().length(), CardLines::height);
    List<Card> longest = new ArrayList<>();
    for (Card.Kind kind : Card.Kind.values()) {
      for (ToIntFunction<Card> length : lengths) {
        all.stream()
            .filter(card -> card.kind() == kind)
            .map(card -> Map.entry(-length.applyAsInt(card), card))
            .sorted(Map.Entry.comparingByKey())
            .limit(LONGEST)
            .forEach(measured -> longest.add(measured.getValue()));
      }
    }
    return longest;
  }

  private static Stream<Card> cards(Lesson lesson) {
    List<Card> cards = new ArrayList<>();
    for (Lesson.Screen screen : lesson.screens()) {
      for (CardSpan span : screen.cards()) {
        List<ScreenPart> parts = CardSplitter.sample(lesson, screen, span);
        for (Card card : CardSplitter.split(parts, span.practice())) {
          cards.add(card.toBuilder().title(screen.title()).build());
          if (card.kind() == Card.Kind.TEXT) { // a summary is split like any other text
            cards.add(card.toBuilder().title(lesson.title()).kind(Card.Kind.END).build());
          }
        }
        if (parts.get(parts.size() - 1) instanceof ScreenPart.Question question) {
          cards.addAll(CardSplitter.splitVerdict(verdict(question)));
        }
      }
    }
    return cards.stream();
  }

  private static Card verdict(ScreenPart.Question question) {
    String longest =
        Collections.max(
            question.choices().keySet(),
            Comparator.comparingInt(letter -> question.choice(letter).length()));
    return VerdictCards.ofClass(
        question,
        Optional.of("a"),
        Map.of("a", 70, "b", 50),
        longest,
        "node2 won the election of term 2 with the votes of node2 and node3.");
  }

  private static List<Card> drillCards(WebLab web) {
    List<Card> cards = new ArrayList<>();
    web.lab.showCards(true);
    web.ok("drill --seed 7 --present");
    for (int i = 0; i < 60; i++) {
      cards.add(web.lab.card());
      web.ok(web.lab.card().asks() ? "answer a 70 b 50" : "next");
    }
    web.ok("drill quit");
    return cards;
  }
}
