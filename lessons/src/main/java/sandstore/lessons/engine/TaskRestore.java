// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine;

import com.google.common.collect.Iterables;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.lab.CommandContext;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.script.ScreenPart;

/**
 * Restores the state in which a part of a screen begins, without printing the lesson again. It
 * rewinds the running cluster to a checkpoint, and plays the lesson's own lines from there. Only if
 * that fails, it starts a new cluster.
 */
record TaskRestore(LessonPlayer player, LessonCluster cluster) {
  private static final Logger LOG = LoggerFactory.getLogger(TaskRestore.class);

  /**
   * Restores the start of the present part, and starts its checks again.
   *
   * @return whether that needed a new cluster
   */
  boolean run(CommandContext context) throws InterruptedException, IOException {
    LessonPosition position = player.position();
    LessonPlace target = new LessonPlace(position.screen(), position.part(), 0);
    cluster.refuseOthersClusters();
    player.checks().stop();
    position.setPreparing(true);
    boolean done = false;
    try {
      context.progress("restoring the task", 0, 2, "steps", "");
      boolean inPlace = restoreInPlace(context, target);
      if (!inPlace) {
        player.checks().stop();
        cluster.startEmpty(context);
        replay(context, LessonPlace.clusterStart(position.lesson(), target.screen()), target);
      }
      done = true;
      return !inPlace;
    } catch (TrialException e) {
      throw new UsageException(
          "could not restore your progress: " + e.getMessage(),
          "try again, or "
              + position.lesson().kind()
              + " start "
              + position.lesson().id()
              + (position.lesson().isPuzzle() ? "" : " --again"));
    } finally {
      position.setPreparing(false);
      cluster.claim();
      if (!done) {
        player.checks().stop();
      }
    }
  }

  /**
   * Like {@link #run}, but a failure is only reported, and the lesson can continue on the cluster
   * as it is. Returns whether the state was restored.
   */
  boolean attempt(CommandContext context) throws InterruptedException, IOException {
    cluster.refuseOthersClusters();
    try {
      run(context);
      return true;
    } catch (UsageException e) {
      context.note(String.valueOf(e.getMessage()));
      player.checks().beginAgain(player.position().screen());
      player.checks().unmute();
      return false;
    }
  }

  private boolean restoreInPlace(CommandContext context, LessonPlace target)
      throws InterruptedException {
    Cluster running = player.lab().cluster().orElse(null);
    if (running == null || dependsOnRetryCache()) {
      return false;
    }
    // The checks begin again with the screen, so its earlier tasks must be played again, too.
    List<ScreenPart> parts = player.position().now().parts();
    int firstTask = Iterables.indexOf(parts, ScreenPart.Task.class::isInstance);
    var latest =
        new LessonPlace(
            target.screen(), firstTask < 0 ? target.part() : Math.min(firstTask, target.part()), 0);
    try {
      Checkpoint reached =
          new ClusterRewind(running, player.folder()).toOneOf(Checkpoints.of(running).upTo(latest));
      Checkpoints.of(running).returnedTo(reached);
      replay(context, reached.place(), target);
      return true;
    } catch (TrialException e) {
      LOG.info("{} needs a new cluster: {}", player.lab().position(), e.getMessage());
      return false;
    }
  }

  /** The S3 server would take a request of the next attempt for a retry of the last one. */
  private boolean dependsOnRetryCache() {
    return player
        .position()
        .now()
        .parts(ScreenPart.Task.class)
        .flatMap(task -> task.guidance().steps().stream())
        .anyMatch(step -> step.line().text().contains("--invocation"));
  }

  private void replay(CommandContext context, LessonPlace from, LessonPlace target)
      throws TrialException, InterruptedException {
    context.progress("restoring the task", 1, 2, "steps", "");
    SolutionRun run = new SolutionRun(player.lab(), cluster.lesson(), player.folder());
    LessonPlace onScreen = run.upToScreen(from, target.screen());
    player.checks().beginAgain(target.screen());
    for (ScreenPart part : player.position().now().parts().subList(0, target.part())) {
      if (part instanceof ScreenPart.Task task
          && player.values().wasSkipped(target.screen(), task.id())) {
        player.checks().evaluator().skip(task.id());
      }
    }
    run.partsBetween(
        onScreen,
        target.part(),
        player.checks().evaluator(),
        question -> player.values().answer(target.screen(), question.id()));
    player.lab().cluster().ifPresent(Cluster::settle);
    player.checks().unmute();
  }
}
