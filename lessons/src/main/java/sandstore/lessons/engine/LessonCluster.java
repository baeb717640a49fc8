package sandstore.lessons.engine;

import java.io.IOException;
import java.util.Optional;
import sandstore.lab.CommandContext;
import sandstore.lab.Lab;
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
    refuseOthersClusters();
    clear();
    Optional<String> up = lesson.setup().up();
    if (up.isEmpty()) {
      return;
    }
    context.propagateFailure(context.run(up.get()));
    lab.lifecycle().storedId().ifPresent(progress::ownsCluster);
    if (leader.isPresent()) {
      context.propagateFailure(context.run("wait leader != '' within 30s", reply -> {}));
      context.propagateFailure(context.run("transfer " + leader.get()));
    }
    if (screen > 0) {
      catchUp(context, folder, screen);
    }
    if (lesson.isPuzzle()) {
      prepare(context, folder);
    }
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
    String screens = screen == 1 ? "screen" : screen + " screens";
    context.note(
        "playing the first " + screens + " again, to reach your place; events may appear ..");
    try {
      new SolutionRun(lab, lesson, folder).screens(screen);
      // A screen may start a new cluster.
      lab.lifecycle().storedId().ifPresent(progress::ownsCluster);
    } catch (TrialException e) {
      throw new UsageException(
          "could not reach your place: " + e.getMessage(),
          "try again, or lesson start " + lesson.id() + " --again");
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
