// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.trial;

import com.google.common.collect.Iterables;
import java.io.IOException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import sandstore.lab.Lab;
import sandstore.lessons.catalog.LearnerProgress;
import sandstore.lessons.engine.checks.CheckEvaluator;
import sandstore.lessons.engine.checks.TaskWatch;
import sandstore.lessons.engine.input.OffScriptException;
import sandstore.lessons.engine.input.TaskSolver;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.NamedCondition;
import sandstore.lessons.script.ScreenPart;

/**
 * Plays lines that must not complete a task.
 *
 * @param onIdle runs when all lines were typed, and only time has to pass
 */
record WrongPath(Lab lab, Lesson lesson, LearnerScreen screen, Runnable onIdle) {
  /** Resumes at the screen of the task, and solves what comes before the task. */
  private SimulatedLearner reach(ScreenPart.Task task)
      throws OffScriptException, InterruptedException, IOException {
    LearnerProgress.in(lab.home())
        .at(
            lesson.id(),
            Iterables.indexOf(lesson.screens(), shown -> shown.parts().contains(task)));
    SimulatedLearner learner = new SimulatedLearner(lab, lesson, screen, Duration.ZERO);
    learner.start();
    while (learner.openTask().filter(open -> open.id().equals(task.id())).isEmpty()) {
      learner.step();
    }
    return learner;
  }

  /** Requires that exactly the checks fail that the wrong path names. */
  void play(Lesson.Way way) throws OffScriptException, InterruptedException, IOException {
    ScreenPart.Task task =
        lesson.tasks().filter(each -> each.id().equals(way.of())).findFirst().orElseThrow();
    SimulatedLearner learner = reach(task);
    screen.read(lab.card());
    learner.solver().type(way);
    onIdle.run();
    CheckEvaluator checks = learner.session().checks().evaluator();
    Predicate<TaskWatch.CheckStatus> fails = status -> way.fails().contains(status.check().name());
    BooleanSupplier decided =
        () ->
            checks.gradedStatuses(task.id()).stream()
                    .allMatch(s -> fails.test(s) ? s.broken() : s.met())
                || checks.gradedStatuses(task.id()).stream()
                    .filter(s -> s.check().kind() == NamedCondition.Kind.CHECK)
                    .anyMatch(fails.and(TaskWatch.CheckStatus::met));
    BooleanSupplier othersAreMet =
        () ->
            checks.gradedStatuses(task.id()).stream()
                .allMatch(fails.or(TaskWatch.CheckStatus::met));
    Duration within = lesson.setup().atPace(task.within());
    // The loop below judges each check, whether the waits have timed out or not.
    var unused =
        checks.await(decided, within)
            || checks.await(othersAreMet, within.multipliedBy(TaskSolver.SLACK));
    for (TaskWatch.CheckStatus status : checks.gradedStatuses(task.id())) {
      if (status.met() == fails.test(status)) {
        String name = status.check().name();
        throw new OffScriptException(
            "the wrong path for "
                + task.id()
                + (status.met()
                    ? " meets " + name
                    : " fails " + name + " as well, saw " + status.saw()));
      }
    }
    screen.read(lab.card());
  }

  /** Fails if this line alone solves a puzzle. */
  void requireUnsolvedBy(String line) throws OffScriptException, InterruptedException, IOException {
    ScreenPart.Task goal = lesson.tasks().findFirst().orElseThrow();
    CheckEvaluator checks = reach(goal).session().checks().evaluator();
    var unused = lab.run(line, reply -> {});
    onIdle.run();
    BooleanSupplier decided =
        () ->
            checks.done(goal.id())
                || checks.gradedStatuses(goal.id()).stream()
                    .anyMatch(TaskWatch.CheckStatus::broken);
    if (checks.await(decided, lesson.setup().atPace(goal.within())) && checks.done(goal.id())) {
      throw new OffScriptException("`" + line + "` solves it");
    }
  }
}
