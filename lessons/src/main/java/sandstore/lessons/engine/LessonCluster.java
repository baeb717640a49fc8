package sandstore.lessons.engine;

import java.io.IOException;
import java.util.Optional;
import sandstore.lab.CommandContext;
import sandstore.lab.Lab;
import sandstore.lab.reply.Reply;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.script.Lesson;

/**
 * The cluster of a lesson. The lesson starts it, and removes it at the end.
 *
 * @param leader the node that leads at the beginning; empty for any
 */
record LessonCluster(Lab lab, Lesson lesson, LearnerProgress progress, Optional<String> leader) {

  /**
   * @throws UsageException if the home holds a cluster that no lesson started, running or not
   */
  void refuseOthersClusters() {
    lab.cluster().ifPresent(cluster -> cluster.requireLocal("a lesson"));
    Optional<String> stored = lab.lifecycle().storedId();
    if (stored.isPresent() && !stored.equals(progress.cluster())) {
      boolean up = lab.cluster().isPresent();
      throw new UsageException(
          (up ? "a cluster is up" : "the lab holds the data of a cluster")
              + ", and a lesson needs its own cluster",
          (up ? "down takes it down, reset" : "reset")
              + " removes its data; or keep it, and start the lab with --home DIR for lessons");
    }
  }

  /**
   * Starts a new cluster and brings it to the state in which a screen begins.
   *
   * @param folder runs the lines that lead there
   */
  void start(CommandContext context, LessonFolder folder, int screen)
      throws InterruptedException, IOException {
    startEmpty(context);
    LessonPlace first = LessonPlace.clusterStart(lesson, screen);
    if (lesson.isPuzzle()) {
      Checkpoints.take(lab, first);
      prepare(context, folder);
    } else if (first.screen() < screen && lab.cluster().isPresent()) {
      catchUp(context, folder, screen);
    }
  }

  /** Starts a new cluster. It shows only progress and warnings. */
  void startEmpty(CommandContext context) throws InterruptedException, IOException {
    refuseOthersClusters();
    clear();
    Optional<String> up = lesson.setup().up();
    if (up.isEmpty()) {
      return;
    }
    context.propagateFailure(
        context.run(
            up.get(),
            reply -> {
              if (context.json() || !(reply instanceof Reply.Result)) {
                context.reply(reply);
              }
            }));
    claim();
    if (leader.isPresent()) {
      context.propagateFailure(
          context.run("wait leader != '' within 30s; transfer " + leader.get(), reply -> {}));
    }
  }

  /** Records that a lesson has started the home's cluster, so that it may remove it. */
  void claim() {
    lab.lifecycle().storedId().ifPresent(progress::ownsCluster);
  }

  private void prepare(CommandContext context, LessonFolder folder) throws InterruptedException {
    int lines = lesson.puzzle().orElseThrow().setup().size();
    try {
      new SolutionRun(lab, lesson, folder)
          .prepare(done -> context.progress("prepare", done, lines, "steps", ""));
    } catch (TrialException e) {
      throw new UsageException("could not prepare the puzzle: " + e.getMessage(), "try again");
    }
  }

  private void catchUp(CommandContext context, LessonFolder folder, int screen)
      throws InterruptedException {
    context.progress("restoring your place", 0, 1, "steps", "");
    try {
      new SolutionRun(lab, lesson, folder)
          .upToScreen(LessonPlace.clusterStart(lesson, screen), screen);
    } catch (TrialException e) {
      throw new UsageException(
          "could not restore your progress: " + e.getMessage(),
          "try again, or lesson start " + lesson.id() + " --again");
    } finally {
      claim(); // a screen may start a new cluster
    }
  }

  /** Takes the lesson's cluster down and removes its data. */
  void clear() throws InterruptedException, IOException {
    Optional<String> stored = lab.lifecycle().storedId();
    if (stored.isPresent() && stored.equals(progress.cluster())) {
      lab.cluster().ifPresent(cluster -> cluster.requireLocal("a lesson"));
      if (lab.cluster().isPresent()) {
        lab.lifecycle().down();
      }
      lab.lifecycle().reset();
    }
  }
}
