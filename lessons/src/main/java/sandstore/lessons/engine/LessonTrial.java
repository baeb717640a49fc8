package sandstore.lessons.engine;

import com.google.common.collect.Streams;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.regex.Pattern;
import sandstore.lab.Lab;
import sandstore.lab.LabSettings;
import sandstore.lab.LocalLab;
import sandstore.lab.process.LabHome;
import sandstore.lab.reply.CommandResult;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;

/**
 * Tests a lesson without a learner. The solutions run one after the other on one cluster, and each
 * wrong path runs on a cluster of its own. Each cluster has its own home below the lab's home. That
 * home is removed with the cluster; after a crash, the next lab removes it.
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

  private static final Pattern NEEDS_A_PROCESS =
      Pattern.compile("(^|; *)(pause|powerloss|logs|loglevel)\\b");

  private static final int USUAL_NODES = 3;
  private static final String UNDO_ALL = "heal; start all";

  private final LabSettings like;
  private final int mostNodes;
  private final Semaphore freeNodes;

  /** The right choice of each question, by lesson and question. It must be the same in each run. */
  private final Map<String, String> answers = new ConcurrentHashMap<>();

  /**
   * @param like gives the Java and the flags for nodes
   * @param nodesAtOnce how many nodes are active at a time, in all clusters together. A lesson with
   *     more nodes runs alone. Clusters that only wait do not count.
   */
  public LessonTrial(LabSettings like, int nodesAtOnce) {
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
     * @param home the lab's working folder
     * @param onIdle runs when the cluster only has to wait
     */
    void play(Path home, Lab lab, Runnable onIdle)
        throws TrialException, InterruptedException, IOException;
  }

  /** The solutions, then each wrong path if they are wanted. Several threads may play them. */
  public List<Walk> walks(Lesson lesson, boolean wrongPaths) {
    Steps solutions =
        (home, lab, onIdle) -> {
          SolutionRun run = start(lab, lesson);
          run.screens(lesson.screens().size());
          requireSameAnswers(lesson, run.answers());
        };
    List<Walk> walks = new ArrayList<>(List.of(walk(lesson, "solutions", solutions)));
    for (Lesson.Way way : lesson.ways()) {
      if (wrongPaths && !way.right()) {
        Steps steps = (home, lab, onIdle) -> start(lab, lesson).wrong(way, onIdle);
        walks.add(walk(lesson, "wrong " + way.of() + ":" + way.line(), steps));
      }
    }
    if (wrongPaths && lesson.isPuzzle()) {
      walks.add(
          walk(
              lesson,
              UNDO_ALL,
              (home, lab, onIdle) -> start(lab, lesson).requireUnsolvedBy(UNDO_ALL, onIdle)));
    }
    return walks;
  }

  /**
   * The solutions as a learner types them.
   *
   * @param run its number, from 1
   * @param folder gets the terminal's text as a file, also when the lesson fails
   */
  Walk recorded(Lesson lesson, int run, Path folder) {
    return walk(
        lesson,
        "solutions",
        (home, lab, onIdle) -> {
          RecordedRun recorded = new RecordedRun(lab, lesson, run);
          try {
            recorded.play(home);
            requireSameAnswers(lesson, recorded.answers());
          } finally {
            Files.write(folder.resolve(lesson.id() + "-" + run + ".txt"), recorded.shown());
          }
        });
  }

  /**
   * The solutions of a built-in lesson, card by card. The function makes the observer for the lab
   * of this path.
   */
  public Walk cards(Lesson lesson, Function<Lab, CardRun.CardObserver> observer) {
    return walk(
        lesson,
        "cards",
        (home, lab, onIdle) -> new CardRun(lab, lesson, observer.apply(lab)).play());
  }

  /** The lesson with one wrong move in each task; see {@link DetourRun}. */
  public Walk detours(Lesson lesson, long seed) {
    String name = "detours, seed " + seed;
    return new Walk(
        name,
        () -> {
          CompletableFuture<DetourRun> run = new CompletableFuture<>();
          Result result =
              playWhenNodesAreFree(
                  lesson,
                  name,
                  (home, lab, onIdle) -> {
                    run.complete(new DetourRun(lab, lesson, seed));
                    run.join().play(home);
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

  private void requireSameAnswers(Lesson lesson, Map<String, String> now) throws TrialException {
    for (Map.Entry<String, String> answer : now.entrySet()) {
      String before = answers.putIfAbsent(lesson.id() + "/" + answer.getKey(), answer.getValue());
      if (before != null && !before.equals(answer.getValue())) {
        throw new TrialException(
            answer.getKey() + " was " + before + " before and is " + answer.getValue() + " now");
      }
    }
  }

  /**
   * The users of {@code users start} give up after one second, so other clusters would overload
   * them for real.
   */
  public static boolean needsIdleProcessors(Lesson lesson) {
    return lesson.screens().stream()
        .flatMap(screen -> screen.parts(ScreenPart.Typing.class))
        .flatMap(typing -> typing.lines().stream())
        .anyMatch(line -> line.text().contains("users start"));
  }

  /** Whether a line of the lesson pauses a node, cuts its power, or uses its log file. */
  public static boolean needsProcesses(Lesson lesson) {
    return Streams.concat(
            lesson.ways().stream().flatMap(way -> way.lines().stream()),
            lesson.puzzle().stream().flatMap(puzzle -> puzzle.setup().stream()),
            lesson.screens().stream()
                .flatMap(screen -> screen.parts(ScreenPart.Typing.class))
                .flatMap(typing -> typing.lines().stream()))
        .anyMatch(line -> NEEDS_A_PROCESS.matcher(line.text()).find());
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
    Path trials = Files.createDirectories(LabHome.trials(like.home()));
    Path home = Files.createTempDirectory(trials, "lesson");
    var settings = like.withFolders(home.resolve("home"), home);
    try (Lab lab = new LocalLab(settings)) {
      steps.play(home, lab, onIdle);
      return "";
    } catch (TrialException e) {
      return String.valueOf(e.getMessage());
    } finally {
      MoreFiles.deleteRecursively(home, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }

  /** Starts the lesson's cluster. */
  private static SolutionRun start(Lab lab, Lesson lesson)
      throws TrialException, IOException, InterruptedException {
    Optional<String> up = lesson.setup().up();
    CommandResult outcome = up.isEmpty() ? CommandResult.OK : lab.run(up.get(), reply -> {});
    if (outcome.status() != 0) {
      throw new TrialException("its cluster did not start: " + outcome.message());
    }
    SolutionRun run = new SolutionRun(lab, lesson, LessonFolder.create(lab, lesson));
    run.prepare(line -> {});
    return run;
  }
}
