// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.card;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import sandstore.lab.card.Card;
import sandstore.lessons.script.ScreenPart;

/**
 * Writes the card that grades an answer: first the grade with the answer, then the evidence, then
 * the explanation. Pure.
 */
public final class VerdictCards {
  private VerdictCards() {}

  /**
   * The verdict for one learner.
   *
   * @param answer in its stored form; empty if the question was skipped
   * @param evidence one sentence in Markdown, or empty
   */
  public static Card ofLearner(
      ScreenPart.Question question, Optional<String> answer, String right, String evidence) {
    if (question.field().isPresent()) {
      return card(question, OpenVerdicts.ofLearner(question, answer));
    }
    Map<String, Card.Judgement> all =
        Maps.toMap(
            Sets.union(question.choices().keySet(), Set.of("")),
            letter -> judge(question, "You said ", letter, right, evidence));
    Card.Judgement own = judge(question, "You said ", answer.orElse(""), right, evidence);
    return card(
        question,
        new Card.Judgement(
            own.ruling(),
            own.headline(),
            evidence,
            "",
            List.of(),
            Optional.of(new Card.Answers(question.id(), all, List.of()))));
  }

  private static Card.Judgement judge(
      ScreenPart.Question question, String said, String answer, String right, String evidence) {
    String was = "It was " + strong(question, right);
    if (answer.isEmpty()) {
      return new Card.Judgement(Card.Ruling.UNGRADED, "You skipped the question. " + was, evidence);
    }
    if (answer.equals(right)) {
      return new Card.Judgement(
          Card.Ruling.RIGHT, "**Right.** " + said + question.choice(right), evidence);
    }
    List<Card.Judgement> forms =
        Stream.of(
                question.choice(answer) + "\n\n",
                question.choice(answer).replaceFirst("(?<![.!?])$", ".") + " ",
                answer + ". ")
            .map(choice ->
                new Card.Judgement(
                    Card.Ruling.WRONG, "**Not quite.** " + said + choice + was, evidence))
            .toList();
    return forms.stream()
        .filter(form -> CardLines.fits(card(question, form)))
        .findFirst()
        .orElse(forms.get(0));
  }

  /**
   * The verdict for a class.
   *
   * @param answer the letter that the class or the teacher chose; empty if the teacher only
   *     revealed the answer
   * @param votes by letter; empty if the class did not vote
   */
  public static Card ofClass(
      ScreenPart.Question question,
      Optional<String> answer,
      Map<String, Integer> votes,
      String right,
      String evidence) {
    if (question.field().isPresent()) {
      return card(question, OpenVerdicts.ofClass(question, answer, votes));
    }
    if (votes.isEmpty()) {
      return answer.isPresent()
          ? card(question, judge(question, "The class said ", answer.get(), right, evidence))
          : card(
              question,
              new Card.Judgement(
                  Card.Ruling.UNGRADED, "It was " + strong(question, right), evidence));
    }
    int all = votes.values().stream().mapToInt(Integer::intValue).sum();
    List<Card.Votes> bars =
        question.choices().entrySet().stream()
            .map(choice ->
                new Card.Votes(
                    choice.getKey(),
                    choice.getValue(),
                    votes.getOrDefault(choice.getKey(), 0),
                    choice.getKey().equals(right)))
            .toList();
    return card(
        question,
        new Card.Judgement(
            answer.equals(Optional.of(right)) ? Card.Ruling.RIGHT : Card.Ruling.WRONG,
            votes.getOrDefault(right, 0)
                + " of "
                + all
                + " said so: it was "
                + strong(question, right),
            evidence,
            question.text(),
            bars,
            Optional.empty()));
  }

  /** Only the explanation, below a headline in Markdown. */
  public static Card ungraded(ScreenPart.Question question, String headline) {
    return card(question, new Card.Judgement(Card.Ruling.UNGRADED, headline, ""));
  }

  private static String strong(ScreenPart.Question question, String letter) {
    return "**" + question.choice(letter).replace("*", "").strip() + "**";
  }

  private static Card card(ScreenPart.Question question, Card.Judgement verdict) {
    return Card.builder(Card.Kind.VERDICT)
        .title(question.when().isPresent() ? "Your prediction" : "Your answer")
        .verdict(verdict)
        .text(question.because())
        .build();
  }
}
