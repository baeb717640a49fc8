package sandstore.lessons.engine.trial;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import sandstore.lab.Lab;
import sandstore.lab.LabSettings;
import sandstore.lab.TrialFolder;
import sandstore.lessons.engine.input.OffScriptException;
import sandstore.lessons.script.Lesson;

/**
 * Tests a lesson without a learner. The solutions run one after the other on one cluster, and each
 * wrong path runs on a cluster of its own. Each cluster has its own {@link TrialFolder}.
 */
public final class LessonTrial {
  /**
   * The result of one path.
   *
   * @param path {@code solutions}, or {@code wrong TASK:LINE}
   * @param problem how it differed from what the lesson says; empty if it did not
   * @param slips the wrong moves of a detour
   * @param newClusters how many of them needed a new cluster
   */
  public record Result(
      String lesson, String path, double seconds, String problem, int slips, int newClusters) {
    public Result(String lesson, String path, double seconds, String problem) {
      this(lesson, path, seconds, problem, 0, 0);
    }

    public boolean passed() {
      return problem.isEmpty();
    }
  }

  private static final int USUAL_NODES = 3;
  private static final String UNDO_ALL = "heal; start all";

  private final LabSettings like;
  private final int mostNodes;
  private final Duration thinking;
  private final Semaphore freeNodes;

  /** The right choice of each question, by lesson and question. It must be the same in each run. */
  private final Map<String, String> answers = new ConcurrentHashMap<>();

  /**
   * @param like gives the Java and the flags for nodes
   * @param nodesAtOnce how many nodes are active at a time, in all clusters together. A lesson with
   *     more nodes runs alone. Clusters that only wait do not count.
   */
  public LessonTrial(LabSettings like, int nodesAtOnce) {
    this(like, nodesAtOnce, Duration.ZERO);
  }

  /** The same at a reader's pace: the solutions pause at each question, and before each line. */
  public LessonTrial(LabSettings like, int nodesAtOnce, Duration thinking) {
    this.thinking = thinking;
    this.like = like;
    this.mostNodes = nodesAtOnce;
    this.freeNodes = new Semaphore(nodesAtOnce, true);
  }

  /**
   * One path through a lesson that can be played.
   *
   * @param name {@code solutions}, or {@code wrong TASK:LINE}
   */
  public record Walk(String name, Callable<Result> play) {}

  private interface Steps {
    /**
     * @param onIdle runs when the cluster only has to wait
     */
    void play(Lab lab, Runnable onIdle)
        throws OffScriptException, InterruptedException, IOException;
  }

  /** The solutions, then each wrong path if they are wanted. Several threads may play them. */
  public List<Walk> walks(Lesson lesson, boolean wrongPaths) {
    Steps solutions = (lab, onIdle) -> solve(lab, lesson, silent(lab));
    List<Walk> walks = new ArrayList<>(List.of(walk(lesson, "solutions", solutions)));
    for (Lesson.Way way : lesson.ways()) {
      if (wrongPaths && !way.right()) {
        Steps steps = (lab, onIdle) -> new WrongPath(lab, lesson, silent(lab), onIdle).play(way);
        walks.add(walk(lesson, "wrong " + way.of() + ":" + way.line(), steps));
      }
    }
    if (wrongPaths && lesson.isPuzzle()) {
      Steps steps =
          (lab, onIdle) ->
              new WrongPath(lab, lesson, silent(lab), onIdle).requireUnsolvedBy(UNDO_ALL);
      walks.add(walk(lesson, UNDO_ALL, steps));
    }
    return walks;
  }

  private static LearnerScreen silent(Lab lab) {
    return line -> lab.run(line, reply -> {});
  }

  private void solve(Lab lab, Lesson lesson, LearnerScreen screen)
      throws OffScriptException, InterruptedException, IOException {
    SimulatedLearner learner = new SimulatedLearner(lab, lesson, screen, thinking);
    learner.start();
    requireSameAnswers(lesson, learner.finish());
  }

  /**
   * The solutions at the plain prompt.
   *
   * @param run its number, from 1
   * @param folder gets the terminal's text as a file, also when the lesson fails
   */
  Walk recorded(Lesson lesson, int run, Path folder) {
    return walk(
        lesson,
        "solutions",
        (lab, onIdle) -> {
          Transcript screen = new Transcript(lab, lesson, run);
          try {
            solve(lab, lesson, screen);
            var unused = screen.type("quit");
          } finally {
            Files.write(folder.resolve(lesson.id() + "-" + run + ".txt"), screen.lines());
          }
        });
  }

  /** The solutions, card by card. The function makes the interface for the lab of this path. */
  public Walk cards(Lesson lesson, Function<Lab, LearnerScreen> screen) {
    return walk(
        lesson,
        "cards",
        (lab, onIdle) -> {
          lab.showCards(true);
          solve(lab, lesson, screen.apply(lab));
        });
  }

  /** A wrong path, card by card. Its last two cards are its task, before and after its lines. */
  public Walk cards(Lesson lesson, Lesson.Way way, Function<Lab, LearnerScreen> screen) {
    return walk(
        lesson,
        "wrong " + way.of() + ":" + way.line(),
        (lab, onIdle) -> {
          lab.showCards(true);
          new WrongPath(lab, lesson, screen.apply(lab), onIdle).play(way);
        });
  }

  /** The lesson with one wrong move in each task; see {@link Detour}. */
  public Walk detours(Lesson lesson, long seed) {
    String name = "detours, seed " + seed;
    return new Walk(
        name,
        () -> {
          CompletableFuture<Detour> run = new CompletableFuture<>();
          Result result =
              playWhenNodesAreFree(
                  lesson,
                  name,
                  (lab, onIdle) -> {
                    run.complete(new Detour(lab, lesson, seed));
                    run.join().play();
                  });
          return new Result(
              result.lesson(),
              result.path(),
              result.seconds(),
              result.problem(),
              run.join().slips(),
              run.join().newClusters());
        });
  }

  private void requireSameAnswers(Lesson lesson, Map<String, String> now)
      throws OffScriptException {
    for (Map.Entry<String, String> answer : now.entrySet()) {
      String before = answers.putIfAbsent(lesson.id() + "/" + answer.getKey(), answer.getValue());
      if (before != null && !before.equals(answer.getValue())) {
        throw new OffScriptException(
            answer.getKey() + " was " + before + " before and is " + answer.getValue() + " now");
      }
    }
  }

  /**
   * The users of {@code users start} give up after one second, so other clusters would overload
   * them for real.
   */
  public static boolean needsIdleProcessors(Lesson lesson) {
    return lesson.lines().anyMatch(line -> line.runs("users start"));
  }

  /** Whether a line of the lesson pauses a node, cuts its power, or uses its log file. */
  public static boolean needsProcesses(Lesson lesson) {
    return lesson.lines().anyMatch(line -> line.runs("pause", "powerloss", "logs", "loglevel"));
  }

  private Walk walk(Lesson lesson, String name, Steps steps) {
    return new Walk(name, () -> playWhenNodesAreFree(lesson, name, steps));
  }

  private Result playWhenNodesAreFree(Lesson lesson, String name, Steps steps)
      throws InterruptedException, IOException {
    int nodes =
        needsIdleProcessors(lesson)
            ? mostNodes
            : Math.min(Math.max(USUAL_NODES, lesson.setup().nodes()), mostNodes);
    freeNodes.acquire(nodes);
    AtomicBoolean active = new AtomicBoolean(true);
    Runnable release =
        () -> {
          if (active.compareAndSet(true, false)) {
            freeNodes.release(nodes);
          }
        };
    long started = System.nanoTime();
    try {
      String problem = play(steps, release);
      return new Result(
          lesson.id(),
          name + (lesson.isPuzzle() ? ", seed " + lesson.seed() : ""),
          (System.nanoTime() - started) / 1e9,
          problem);
    } finally {
      release.run();
    }
  }

  /** Plays the steps in a lab of their own; returns the problem, or an empty text. */
  private String play(Steps steps, Runnable onIdle) throws InterruptedException, IOException {
    try (TrialFolder folder = TrialFolder.create(like, "lesson");
        Lab lab = folder.startLab()) {
      steps.play(lab, onIdle);
      return "";
    } catch (OffScriptException e) {
      return String.valueOf(e.getMessage());
    }
  }
}
