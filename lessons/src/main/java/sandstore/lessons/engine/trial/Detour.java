// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.trial;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import sandstore.lab.Lab;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.LinePlayer;
import sandstore.lessons.engine.checks.Obstacle;
import sandstore.lessons.engine.checks.ScreenChecks;
import sandstore.lessons.engine.driver.LessonSession;
import sandstore.lessons.engine.input.OffScriptException;
import sandstore.lessons.engine.input.TaskSolver;
import sandstore.lessons.engine.machine.Phase;
import sandstore.lessons.engine.output.LessonText;
import sandstore.lessons.script.Guidance;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.script.TypedLine;

/**
 * Plays a lesson as a learner who makes one mistake in each task, and then types only what the
 * hints name. The hints must reach the goal, or ask for {@code retry} before they name any step.
 * After a retry they must reach the goal.
 */
final class Detour implements LearnerScreen {
  /** The learner presses Ctrl-C if a wrong move takes longer. */
  private static final Duration PATIENCE = Duration.ofSeconds(3);

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int MAX_REPEATS = 3;

  private final Lab lab;
  private final Lesson lesson;
  private final long seed;
  private final SimulatedLearner learner;
  private final Set<String> tried = new HashSet<>();
  private final List<String> typed = new ArrayList<>();
  private boolean afterMistake;

  /** Why the lab has refused a line that the hints named; empty if it has refused none. */
  private String refusal = "";

  private int slips;
  private int newClusters;

  Detour(Lab lab, Lesson lesson, long seed) {
    this.lab = lab;
    this.lesson = lesson;
    this.seed = seed;
    this.learner = new SimulatedLearner(lab, lesson, this, Duration.ZERO);
  }

  /** The number of wrong moves so far. */
  int slips() {
    return slips;
  }

  /** How many of them needed a new cluster. */
  int newClusters() {
    return newClusters;
  }

  /**
   * Plays all tasks, also after a problem. The exception lists each problem with the lines that led
   * to it.
   */
  void play() throws OffScriptException, InterruptedException, IOException {
    List<String> problems = new ArrayList<>();
    learner.start();
    while (learner.session().state().phase() != Phase.FINISHED) {
      try {
        step();
      } catch (OffScriptException e) {
        problems.add(
            lab.position() + ": " + e.getMessage() + ", after: " + String.join(" / ", typed));
        if (!afterMistake) {
          break;
        }
        retry();
      }
    }
    if (!problems.isEmpty()) {
      throw new OffScriptException(String.join("; ", problems));
    }
  }

  /** A mistake can decide a question in another way, or never, so this waits for no verdict. */
  private void step() throws OffScriptException, InterruptedException {
    Optional<ScreenPart.Task> task = learner.openTask();
    if (learner.session().state().phase() == Phase.NOT_YET) {
      throw new OffScriptException("what the lesson expects did not happen by itself");
    }
    if (task.isPresent() && !solve(task.get())) {
      retry();
      return;
    }
    CommandResult result = type(lab.card().asks() ? learner.answer() : "next");
    if (result.status() != 0) {
      if (!afterMistake || !result.hint().contains(Obstacle.RETRY)) {
        learner.requireNoSurprise();
        throw new OffScriptException(result.message());
      }
      retry();
    }
  }

  @Override
  public CommandResult type(String line) {
    return lab.run(
        line,
        reply -> {
          if (reply instanceof Reply.Result result) {
            result
                .as(LessonText.Retried.class)
                .ifPresent(retry -> newClusters += retry.newCluster() ? 1 : 0);
            result
                .as(LessonText.Typed.class)
                .ifPresent(own -> typed.add("(the lesson) " + own.line() + ": " + own.message()));
          }
        });
  }

  private void retry() throws OffScriptException {
    afterMistake = false;
    typed.clear();
    CommandResult result = type(Obstacle.RETRY);
    if (result.status() != 0) {
      throw new OffScriptException("retry: " + Style.strip(result.message()));
    }
  }

  /** Returns false if the lesson has asked for a retry in time. */
  private boolean solve(ScreenPart.Task task) throws OffScriptException, InterruptedException {
    if (task.guidance().steps().isEmpty()) {
      throw new OffScriptException(
          task.id() + " has no steps; detours need format 3, with type or step");
    }
    ScreenChecks checks = learner.session().checks();
    TaskSolver solver = new TaskSolver(lab, lesson, checks, this::typeHint);
    refusal = "";
    if (tried.add(task.id())) {
      slip(task, solver);
    }
    int before = typed.size();
    String left =
        solver.followHints(
            task,
            (lines, next) -> refusal.isEmpty() && Collections.frequency(lines, next) < MAX_REPEATS);
    if (!refusal.isEmpty()) {
      throw new OffScriptException(task.id() + ": the hint's line was refused: " + refusal);
    }
    boolean done = checks.evaluator().done(task.id());
    boolean asksForRetry = left.equals(Obstacle.RETRY);
    if (done || (asksForRetry && afterMistake && typed.size() == before)) {
      return done;
    }
    throw new OffScriptException(
        task.id() + (asksForRetry ? " asks for a retry too late" : " stays open"));
  }

  /** Follows the hints up to some step, and makes a wrong move in its place. */
  private void slip(ScreenPart.Task task, TaskSolver solver)
      throws OffScriptException, InterruptedException {
    SplittableRandom random =
        new SplittableRandom(seed * 31 + (lesson.id() + task.id()).hashCode());
    int steps = (int) task.guidance().steps().stream().map(Guidance.Step::check).distinct().count();
    int mistakeAt = random.nextInt(steps);
    int before = typed.size();
    String next = solver.followHints(task, (lines, line) -> lines.size() < mistakeAt);
    if (next.equals(Obstacle.RETRY) && typed.size() > before) {
      throw new OffScriptException(task.id() + " asks for a retry too late");
    }
    if (!next.isEmpty() && !next.equals(Obstacle.RETRY)) {
      String move = WrongMoves.draw(task, next, lab.view(), random);
      typed.add("(wrong) " + move);
      // After Ctrl-C a node still starts, and would change the cluster while the hints are
      // followed.
      var unused = typeWithin(lab, move, move.matches("(re)?start .*") ? TIMEOUT : PATIENCE);
      afterMistake = true;
      slips++;
    }
  }

  private CommandResult typeHint(TypedLine line) throws InterruptedException {
    typed.add(line.text());
    CommandResult result = typeWithin(lab, line.text(), TIMEOUT).orElse(CommandResult.OK);
    refusal = result.status() == 2 ? Style.strip(result.message()) : refusal;
    return result;
  }

  /**
   * Types a line of the lesson, which reaches no local file, and presses Ctrl-C when the time is
   * over. The result is then empty.
   */
  static Optional<CommandResult> typeWithin(Lab lab, String line, Duration patience)
      throws InterruptedException {
    Path folder = LessonSession.folderIn(lab);
    return LinePlayer.runUntil(
        new CompletableFuture<>()
            .completeOnTimeout(true, patience.toMillis(), TimeUnit.MILLISECONDS),
        () -> lab.runConfined(line, folder, reply -> {}));
  }
}
