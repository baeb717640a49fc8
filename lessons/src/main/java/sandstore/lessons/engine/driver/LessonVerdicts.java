// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.driver;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import sandstore.lab.card.Card;
import sandstore.lab.reply.Reply;
import sandstore.lessons.card.VerdictCards;
import sandstore.lessons.engine.checks.CheckEvent;
import sandstore.lessons.engine.checks.PredictionEvidence;
import sandstore.lessons.engine.input.Audience;
import sandstore.lessons.engine.machine.QuestionVerdict;
import sandstore.lessons.engine.output.LessonText;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.script.TypedLine;

/** Writes the verdicts of a lesson. */
record LessonVerdicts(LessonFolder folder, Audience audience) {
  private static final String OFF_PLAN =
      "This run differed from the question, so it does not test your prediction; `retry` tests it again. In the planned run:";

  /**
   * It may wait for the latest events of the nodes.
   *
   * @param question with the values of this run
   */
  QuestionVerdict write(int screen, ScreenPart.Question question, CheckEvent.Graded graded) {
    Card card = VerdictCards.ungraded(question, OFF_PLAN);
    if (!graded.offPlan()) {
      String seen = graded.evidence().sentence(question, folder.lab());
      card =
          audience.isPresent()
              ? VerdictCards.ofClass(
                  question, graded.answer(), audience.votes(question), graded.right(), seen)
              : VerdictCards.ofLearner(question, graded.answer(), graded.right(), seen);
    }
    String checked = graded.offPlan() ? "" : checkerPicture(question);
    return new QuestionVerdict(
        screen, question.id(), graded.answer(), graded.right(), graded.offPlan(), card, checked);
  }

  /**
   * The picture of the linearizability checker, if the question asks for it; Markdown, or empty.
   */
  private String checkerPicture(ScreenPart.Question question) {
    return question.evidence().stream()
        .filter(kind -> kind.startsWith("check"))
        .map(this::checked)
        .collect(Collectors.joining("\n\n"));
  }

  /** The command fails if it finds a violation, which is the expected result here. */
  private String checked(String line) {
    List<String> lines = new ArrayList<>();
    Consumer<Reply> replies =
        reply -> {
          if (reply instanceof Reply.Result result) {
            lines.addAll(LessonText.plain(result.text()));
          }
        };
    try {
      var unused = folder.player(replies).play(TypedLine.of(line));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the verdict then has no picture
    }
    return PredictionEvidence.block(lines);
  }
}
