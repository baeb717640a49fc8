// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine;

import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.lab.CommandContext;
import sandstore.lab.cluster.Cluster;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;

/**
 * Does a task for a learner who skips it, so that the rest of the lesson finds the state that it
 * needs.
 */
record TaskSkip(LessonPlayer player, LessonCluster cluster) {
  private static final Logger LOG = LoggerFactory.getLogger(TaskSkip.class);

  /** Skips the present task, which is open. It earns no credit, but its prediction is tested. */
  void run(CommandContext context, ScreenPart.Task task) throws InterruptedException, IOException {
    String outcome = "";
    if (isSolvable(task) && solve(context, task)) {
      outcome = ", so the lesson has done it";
    } else if (!task.guidance().unaided()) {
      Checkpoints.leavePlan(player.lab());
      outcome = ". The next text describes a run in which it was done";
    }
    player.texts().print(context, List.of("You skipped the task" + outcome + ".", ""));
  }

  /** Nothing builds on an unaided task. */
  private boolean isSolvable(ScreenPart.Task task) {
    Lesson lesson = cluster.lesson();
    return task.byLearner()
        && !task.guidance().unaided()
        && (lesson.setup().up().isPresent() || player.lab().cluster().isPresent())
        && (lesson.solutionOf(task.id()).isPresent() || !task.guidance().steps().isEmpty());
  }

  /** A solution assumes the start of its task, so half-done work is rewound first. */
  private boolean solve(CommandContext context, ScreenPart.Task task)
      throws InterruptedException, IOException {
    CheckEvaluator evaluator = player.checks().evaluator();
    evaluator.catchUp(player.lab().view().order());
    if (!evaluator.isBegun(task.id())
        && Checkpoints.isOnPlan(player.lab())
        && play(context, task)) {
      return true;
    }
    if (!new TaskRestore(player, cluster).attempt(context)) {
      return false;
    }
    player.resume(context);
    return play(context, task);
  }

  private boolean play(CommandContext context, ScreenPart.Task task) throws InterruptedException {
    CheckEvaluator evaluator = player.checks().evaluator();
    evaluator.skip(task.id());
    player.values().keepSkipped(player.position().screen(), task.id(), true);
    context.progress("doing the task", 0, 1, "steps", "");
    try {
      new SolutionRun(player.lab(), cluster.lesson(), player.folder()).solve(task, evaluator);
      evaluator.awaitPredictions(task);
      player.lab().cluster().ifPresent(Cluster::settle);
      player.checks().awaitResults();
      return true;
    } catch (TrialException e) {
      LOG.info("failed to do the skipped task {}: {}", task.id(), e.getMessage());
      return false;
    }
  }
}
