// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine;

import com.google.common.collect.Iterables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Model.CommandSpec;
import sandstore.lab.ClassPoll;
import sandstore.lab.CommandCatalog;
import sandstore.lab.Rights;
import sandstore.lab.syntax.Statement;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.script.ScreenPart;

/**
 * Finds the open question of a lesson, and interprets what learners type or vote. Any thread may
 * call it.
 */
record LessonInput(
    LessonPosition position,
    ScreenChecks checks,
    RunValues values,
    Audience audience,
    ForgottenOption forgottenOption) {
  /** The question that is open, if there is one. */
  Optional<ScreenPart.Question> openQuestion() {
    return openQuestion(position.copy());
  }

  Optional<ScreenPart.Question> openQuestion(LessonPosition at) {
    return at.current(ScreenPart.Question.class)
        .filter(q -> checks.at(at).filter(e -> e.isOpen(q.id())).isPresent());
  }

  /** Throws a usage error with this message if a question is open. */
  void refuseIfAsked(String why) {
    Optional<ScreenPart.Question> question = openQuestion();
    if (question.isPresent()) {
      throw new UsageException(why, "answer " + letters(question.get()));
    }
  }

  static String letters(ScreenPart.Question question) {
    return String.join(", ", question.choices().keySet());
  }

  /** The question with the values that it was shown with. */
  ScreenPart.Question shown(ScreenPart.Question question) {
    int part = position.now().parts().indexOf(question);
    return (ScreenPart.Question) values.shown(position.screen(), part);
  }

  List<ClassPoll> polls() {
    if (!audience.isPresent()) {
      return List.of();
    }
    LessonPosition at = position.copy();
    int screen = at.screen();
    Optional<String> open = openQuestion(at).map(ScreenPart.Question::id);
    List<ClassPoll> polls = new ArrayList<>();
    for (var question : Iterables.filter(values.shown(screen), ScreenPart.Question.class)) {
      if (open.equals(Optional.of(question.id()))) {
        polls.add(audience.poll(question));
      } else {
        audience.closedPoll(question).ifPresent(polls::add);
      }
    }
    return polls;
  }

  Optional<String> rewrite(String typed) {
    if (typed.strip().equals("quit")) {
      return Optional.of("lesson quit");
    }
    if (typed.strip().matches("[nh]") && openQuestion().isEmpty()) {
      return Optional.of(typed.strip().equals("n") ? "next" : "hint");
    }
    Optional<ScreenPart.Question> question = openQuestion().map(this::shown);
    // Without an open question, answer says so.
    return TypedAnswer.command(
            typed,
            question.map(ScreenPart.Question::choices).orElseGet(TreeMap::new),
            audience.isPresent())
        .filter(line -> question.isPresent() || line.matches("answer [a-d]( .*)?"));
  }

  Optional<String> answerIn(String line) {
    return openQuestion()
        .flatMap(question -> TypedAnswer.wholeChoice(line, shown(question).choices()));
  }

  Optional<UsageException> vetoLine(CommandSpec command, Statement statement) {
    LessonPosition at = position.copy();
    return at.current(ScreenPart.Task.class)
        .filter(
            task ->
                !task.guidance().unaided()
                    && CommandCatalog.rights(command).effect() == Rights.Effect.WRITES_FILES)
        .flatMap(task -> checks.at(at).map(evaluator -> evaluator.advice(task.id(), false).line()))
        .flatMap(step -> forgottenOption.check(statement, step));
  }
}
