// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.card;

import java.util.List;
import java.util.Map;
import java.util.Optional;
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
   * @param answer the learner's letter; empty if the question was skipped
   * @param evidence one sentence in Markdown, or empty
   */
  public static Card ofLearner(
      ScreenPart.Question question, Optional<String> answer, String right, String evidence) {
    String was = "It was " + strong(question, right);
    if (answer.isEmpty()) {
      return card(
          question,
          new Card.Judgement(Card.Ruling.UNGRADED, "You skipped the question. " + was, evidence));
    }
    if (answer.get().equals(right)) {
      return card(
          question,
          new Card.Judgement(
              Card.Ruling.RIGHT, "**Right.** You said " + question.choice(right), evidence));
    }
    String said = "**Not quite.** You said ";
    List<Card> forms =
        Stream.of(
                question.choice(answer.get()) + "\n\n",
                question.choice(answer.get()).replaceFirst("(?<![.!?])$", ".") + " ",
                answer.get() + ". ")
            .map(
                choice ->
                    card(
                        question,
                        new Card.Judgement(Card.Ruling.WRONG, said + choice + was, evidence)))
            .toList();
    return forms.stream().filter(CardLines::fits).findFirst().orElse(forms.get(0));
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
    if (votes.isEmpty()) {
      return answer.isPresent()
          ? ofLearner(question, answer, right, evidence)
          : card(
              question,
              new Card.Judgement(
                  Card.Ruling.UNGRADED, "It was " + strong(question, right), evidence));
    }
    int all = votes.values().stream().mapToInt(Integer::intValue).sum();
    List<Card.Votes> bars =
        question.choices().entrySet().stream()
            .map(
                choice ->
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
            bars));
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
