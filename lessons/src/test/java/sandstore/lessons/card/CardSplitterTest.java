// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.card;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.lab.card.Card;
import sandstore.lab.card.CardMark;
import sandstore.lab.card.CardPicture;
import sandstore.lessons.catalog.LessonCatalog;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.LessonException;
import sandstore.lessons.script.LessonReader;

final class CardSplitterTest {
  private static final String QUESTION =
      "```ask id=q\nWhich?\na) A\nb) B\nright a: true\nright b: false\nbecause: So.\n```\n";

  private static Lesson lesson(int format, String body) throws LessonException {
    return LessonReader.read(
        "a.md",
        "---\nformat: " + format + "\nid: a\ntitle: A\ntopology: raft\n---\n## One\n" + body);
  }

  private static List<Card> cards(Lesson lesson) {
    Lesson.Screen screen = lesson.screens().get(0);
    return screen.cards().stream()
        .flatMap(span ->
            CardSplitter.split(CardSplitter.sample(lesson, screen, span), span.practice()).stream())
        .toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "A paragraph.\n\n",
        "One **more sentence. And** its `code. Here` too.\n",
        "- an item\n",
        "words without any end of a sentence\n"
      })
  void aLongTextIsSplitAndLosesNothing(String repeated) throws LessonException {
    List<Card> cards = cards(lesson(1, repeated.repeat(30) + "\n" + QUESTION));
    assertThat(cards).hasSizeGreaterThan(2).allMatch(CardLines::fits);
    assertThat(cards.stream().map(Card::text).collect(Collectors.joining()))
        .isEqualToIgnoringWhitespace(repeated.repeat(30) + "Which?");
    assertThat(cards)
        .allSatisfy(card ->
            assertThat(CardLines.of(card, Card.COLUMNS).toString()).doesNotContain("*", "`"));
    assertThat(cards.get(cards.size() - 1).choices()).hasSize(2);
  }

  @Test
  void theAuthorSetsTheCardsFromFormat4On() throws LessonException {
    String body =
        "```lab\nheal\n```\n<!-- card -->\nA\n```lab\nheal\n```\nB\n<!-- card -->\nC\n"
            + QUESTION
            + "D\n";
    assertThat(cards(lesson(4, body)))
        .extracting(Card::text)
        .containsExactly("A\n\nB", "C\n\nWhich?", "D");
    assertThat(cards(lesson(3, body)))
        .extracting(Card::text)
        .containsExactly("A", "B\n\nC\n\nWhich?", "D");
  }

  @Test
  void aListMarksEachItemAndAnAbsentValueNone() throws LessonException {
    Lesson lesson =
        lesson(
            4,
            "<!-- show: logs -->\n<!-- mark: entry 5 on {nodes.map(n, n.id)}, node {leader} -->\nA\n## Two\nB\n");
    assertThat(
            lesson.screens().get(0).cards().get(0).marks().stream()
                .flatMap(mark ->
                    mark
                        .expand(expression ->
                            expression.equals("leader")
                                ? Optional.empty()
                                : Optional.of("node1 and node2"))
                        .stream()))
        .containsExactly(new CardMark.OfEntry(5, "node1"), new CardMark.OfEntry(5, "node2"));
    assertThat(lesson.screens().get(1).cards().get(0).shown())
        .containsExactly(CardPicture.Part.LOGS);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mark: disk 1",
        "mark: node leader",
        "mark: node {leader",
        "mark:",
        "show: disks",
        "practice: kill",
        "card: 2",
        "card --> text <!--"
      })
  void aWrongCommentIsRefusedWithItsLine(String comment) {
    assertThatThrownBy(() -> lesson(4, "<!-- " + comment + " -->\nText.\n"))
        .isInstanceOf(LessonException.class)
        .hasMessageContaining("a.md:8:1");
  }

  @Test
  void aLongCodeBlockContinuesOnTheNextCard() throws LessonException {
    assertThat(cards(lesson(1, "```\n" + "$1\n".repeat(11) + "```\n")))
        .extracting(card -> CardLines.height(card))
        .containsExactly(6, 5);
  }

  @Test
  void lintWarnsOfALongCard() throws LessonException {
    String body = "Text.\n\n".repeat(3) + QUESTION;
    assertThat(CardWarnings.of(lesson(4, body)))
        .singleElement()
        .asString()
        .startsWith("a.md:8:1: warning: this card has 9 lines");
    assertThat(CardWarnings.of(lesson(3, body))).isEmpty();
  }

  @Test
  void theCourseHasNoLongCard() {
    assertThat(
            LessonCatalog.graded().stream()
                .filter(lesson -> lesson.format() >= 4)
                .flatMap(lesson -> CardWarnings.of(lesson).stream()))
        .isEmpty();
  }
}
