// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.card;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sandstore.lab.card.Card;
import sandstore.lessons.script.ExpectedNumber;
import sandstore.lessons.script.ScreenPart;

/** Writes the verdict on a number or a sentence. Pure. */
final class OpenVerdicts {
  private static final String SKIPPED = "You skipped the question.";
  private static final int MOST_BARS = 5;

  /** The card also needs room for the explanation. */
  private static final int SHOWN_CHARACTERS = 120;

  private OpenVerdicts() {}

  /**
   * @param answer in its stored form; empty if the question was skipped
   */
  static Card.Judgement ofLearner(ScreenPart.Question question, Optional<String> answer) {
    Card.Answers all = answers(question);
    Card.Judgement own =
        answer
            .map(said -> judge(question, "You", said))
            .orElseGet(() -> ungraded(question, SKIPPED));
    return new Card.Judgement(own.ruling(), own.headline(), "", "", List.of(), Optional.of(all));
  }

  /**
   * @param votes by number; empty if the class did not vote
   */
  static Card.Judgement ofClass(
      ScreenPart.Question question, Optional<String> answer, Map<String, Integer> votes) {
    if (votes.isEmpty()) {
      return answer
          .map(said -> judge(question, "The class", said))
          .orElseGet(() -> ungraded(question, "The class gave no answer."));
    }
    List<Card.Votes> bars =
        votes.entrySet().stream()
            .map(vote ->
                new Card.Votes(
                    "",
                    question.choice(vote.getKey()),
                    vote.getValue(),
                    question.isRight(vote.getKey()).orElse(false)))
            .sorted(Comparator.comparingInt(Card.Votes::count).reversed())
            .toList();
    int all = bars.stream().mapToInt(Card.Votes::count).sum();
    int right = bars.stream().filter(Card.Votes::right).mapToInt(Card.Votes::count).sum();
    return new Card.Judgement(
        2 * right > all ? Card.Ruling.RIGHT : Card.Ruling.WRONG,
        "%s of %s were right.%s".formatted(right, all, itWas(question)),
        "",
        question.text(),
        bars.stream().limit(MOST_BARS).toList(),
        Optional.empty());
  }

  private static Card.Judgement judge(ScreenPart.Question question, String who, String said) {
    return question
        .isRight(said)
        .map(right -> graded(question, right, " %s said %s.".formatted(who, question.choice(said))))
        .orElseGet(() ->
            ungraded(
                question,
                "**Noted.** %s wrote: %s".formatted(who, question.choice(beginning(said)))));
  }

  private static String beginning(String sentence) {
    return sentence.codePointCount(0, sentence.length()) <= SHOWN_CHARACTERS
        ? sentence
        : sentence.substring(0, sentence.offsetByCodePoints(0, SHOWN_CHARACTERS)) + "…";
  }

  private static Card.Answers answers(ScreenPart.Question question) {
    Card.Judgement skipped = ungraded(question, SKIPPED);
    return question
        .number()
        .map(number ->
            new Card.Answers(
                question.id(),
                Map.of(
                    "", skipped,
                    "right", graded(question, true, ""),
                    "wrong", graded(question, false, "")),
                List.of(number.least(), number.most())))
        .orElseGet(() ->
            new Card.Answers(
                question.id(),
                Map.of("", skipped, "noted", ungraded(question, "**Noted.**")),
                List.of()));
  }

  private static Card.Judgement graded(ScreenPart.Question question, boolean right, String said) {
    return new Card.Judgement(
        right ? Card.Ruling.RIGHT : Card.Ruling.WRONG,
        (right ? "**Right.**" : "**Not quite.**") + said + itWas(question),
        "");
  }

  private static Card.Judgement ungraded(ScreenPart.Question question, String headline) {
    return new Card.Judgement(Card.Ruling.UNGRADED, headline + itWas(question), "");
  }

  private static String itWas(ScreenPart.Question question) {
    return question.number().map(ExpectedNumber::describe).map(" It was %s."::formatted).orElse("");
  }
}
