// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.driver;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.lab.CommandContext;
import sandstore.lab.Lab;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.engine.checks.CheckEvaluator;
import sandstore.lessons.engine.checks.ScreenChecks;
import sandstore.lessons.engine.input.OffScriptException;
import sandstore.lessons.engine.input.TaskSolver;
import sandstore.lessons.engine.machine.LessonState;
import sandstore.lessons.engine.machine.LessonStep;
import sandstore.lessons.engine.machine.LessonSteps;
import sandstore.lessons.engine.output.RunValues;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;
import sandstore.wire.StoreException;

/** Performs the outputs that bring a cluster to a place of the lesson, without a learner. */
final class ClusterRestore {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterRestore.class);
  private static final String PROGRESS = "restoring your place";

  private final LessonCluster cluster;
  private final Lab lab;
  private final Lesson lesson;
  private final LessonSteps steps;
  private final LessonFolder folder;
  private final ScreenChecks checks;
  private final RunValues values;
  private final boolean savesWork;
  private volatile TaskStart taskStart;

  /**
   * @param savesWork false in a lesson that is presented to a class
   */
  ClusterRestore(
      LessonCluster cluster,
      LessonSteps steps,
      LessonFolder folder,
      ScreenChecks checks,
      RunValues values,
      boolean savesWork) {
    this.cluster = cluster;
    this.lab = cluster.lab();
    this.lesson = cluster.lesson();
    this.steps = steps;
    this.folder = folder;
    this.checks = checks;
    this.values = values;
    this.savesWork = savesWork;
    this.taskStart = new TaskStart(lab);
  }

  boolean savesWork() {
    return savesWork;
  }

  TaskStart taskStart() {
    return taskStart;
  }

  void beginTask() {
    taskStart = new TaskStart(lab);
  }

  boolean undoFaults(CommandContext context) throws InterruptedException {
    context.progress(PROGRESS, 0, 1, "steps", "");
    checks.stop();
    folder.clock().resume();
    try {
      return taskStart.undoFaults();
    } catch (StoreException e) {
      LOG.info("{} needs a new cluster: {}", lab.position(), e.getMessage());
      return false;
    }
  }

  void newCluster(CommandContext context, LessonStep from)
      throws InterruptedException, IOException {
    checks.stop();
    cluster.clear();
    folder.reset();
    if (!from.runs("up")) {
      cluster.start(context);
    }
  }

  void replay(CommandContext context, LessonStep step, LessonState state)
      throws InterruptedException {
    int from = state.restore().from();
    int done = Math.max(0, state.restore().cursor() - 1 - from);
    String title = Style.sanitize(lesson.screens().get(step.screen()).title());
    context.progress(
        lesson.isPuzzle() ? "prepare" : PROGRESS,
        done,
        Math.max(1, state.place() - from),
        "steps",
        lesson.isPuzzle() ? "" : "at \"" + title + "\"");
    try {
      switch (step.kind()) {
        case SCREEN ->
            checks.begin(
                step.screen(),
                savesWork && step.screen() == steps.get(state.place()).screen(),
                true);
        case QUESTION -> {
          String id = steps.question(step).id();
          checks.evaluator().reach(steps.part(step), lab.view());
          checks.evaluator().answer(id, Optional.ofNullable(state.answers().get(id)));
        }
        case LINE -> solver().type(List.of(checks.filled(step.line().orElseThrow())));
        default -> {
          ScreenPart.Task task = steps.task(step);
          if (values.wasSkipped(step.screen(), task.id())) {
            checks.evaluator().skip(task.id());
          }
          checks.evaluator().reach(task, lab.view());
          solver().solve(task);
        }
      }
    } catch (OffScriptException e) {
      throw lesson.isPuzzle()
          ? new UsageException("could not prepare the puzzle: " + e.getMessage(), "try again")
          : new UsageException(
              "could not restore your progress: " + e.getMessage(),
              "try again, or lesson start " + lesson.id() + " --again");
    }
  }

  void endReplay(CommandContext context, LessonState state) throws InterruptedException {
    lab.cluster().ifPresent(Cluster::settle);
    checks.unmute();
    if (state.restore().purpose() == LessonState.Purpose.TIDY) {
      context.note("the lesson has restored the cluster that its next card needs");
    }
  }

  /** Does the open task. That earns no credit, but it tests the learner's prediction. */
  boolean solveSkipped(CommandContext context, LessonStep step) throws InterruptedException {
    if (lab.cluster().isEmpty()) {
      return false;
    }
    ScreenPart.Task task = steps.task(step);
    CheckEvaluator evaluator = checks.evaluator();
    evaluator.skip(task.id());
    values.keepSkipped(step.screen(), task.id(), true);
    context.progress("doing the task", 0, 1, "steps", "");
    try {
      solver().solve(task);
    } catch (OffScriptException e) {
      LOG.info("failed to do the skipped task {}: {}", task.id(), e.getMessage());
      return false;
    }
    evaluator.awaitPredictions(task);
    lab.cluster().ifPresent(Cluster::settle);
    return true;
  }

  private TaskSolver solver() {
    return new TaskSolver(lab, lesson, checks, folder.player(reply -> {}));
  }
}
