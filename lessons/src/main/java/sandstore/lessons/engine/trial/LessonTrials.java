package sandstore.lessons.engine.trial;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import sandstore.lab.LabSettings;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.Puzzle;

/**
 * Tests many lessons, several at a time, because a lesson spends much of its time waiting.
 *
 * @param like gives the Java and the flags for nodes
 * @param wrongPaths whether wrong paths are played, too
 * @param transcripts a folder for the terminal's text of each run; empty for none
 * @param detourSeed if present, only detours are played; each further run takes the next seed
 * @param thinking the pause at each question, and before each line of a solution
 */
public record LessonTrials(
    LabSettings like,
    boolean wrongPaths,
    Optional<Path> transcripts,
    OptionalLong detourSeed,
    Duration thinking) {
  private static final long END_SECONDS = 60;

  /** Nodes of most lessons. */
  private static final int NODES = 3;

  /** Clusters for each lesson that runs at a time, since about half of them only wait. */
  private static final int CLUSTERS = 2;

  /**
   * Plays each lesson this many times. An interrupt ends the running lessons and their nodes.
   *
   * @param atOnce how many lessons of three nodes are active at a time
   * @param each gets the result of each path; calls do not overlap
   */
  public void play(List<Lesson> lessons, int times, int atOnce, Consumer<LessonTrial.Result> each)
      throws InterruptedException, IOException {
    LessonTrial trial = new LessonTrial(like, NODES * atOnce, thinking);
    ExecutorService players = Executors.newFixedThreadPool(CLUSTERS * atOnce);
    try {
      List<Future<?>> all = new ArrayList<>();
      for (int run = 1; run <= times; run++) {
        for (Lesson lesson : lessons) {
          for (LessonTrial.Walk walk : walks(trial, lesson, run)) {
            all.add(players.submit(() -> report(each, walk.play().call())));
          }
        }
      }
      for (Future<?> one : all) {
        one.get();
      }
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException failed) {
        throw failed;
      }
      throw new IllegalStateException("a trial failed", e.getCause());
    } finally {
      players.shutdownNow();
      var ended = players.awaitTermination(END_SECONDS, TimeUnit.SECONDS);
    }
  }

  private List<LessonTrial.Walk> walks(LessonTrial trial, Lesson lesson, int run) {
    if (detourSeed.isPresent()) {
      return List.of(trial.detours(lesson, detourSeed.getAsLong() + run - 1));
    }
    List<LessonTrial.Walk> walks =
        trial.walks(lesson.withSeed(run % (Puzzle.MAX_SEED + 1)), wrongPaths);
    transcripts.ifPresent(folder -> walks.set(0, trial.recorded(lesson, run, folder)));
    return walks;
  }

  private synchronized LessonTrial.Result report(
      Consumer<LessonTrial.Result> each, LessonTrial.Result result) {
    each.accept(result);
    return result;
  }
}
