// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import sandstore.lab.Lab;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;
import sandstore.lessons.script.Guidance;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;
import sandstore.wire.transport.DaemonThreads;

/**
 * Plays a lesson as a learner who makes one mistake in each task, and then types only what the
 * hints name. The hints must reach the goal, or ask for {@code retry} before they name any step.
 * After a retry they must reach the goal.
 */
final class DetourRun {
  /** The learner presses Ctrl-C if a wrong move takes longer. */
  private static final Duration PATIENCE = Duration.ofSeconds(3);

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private static final int MAX_REPEATS = 3;

  private final Lab lab;
  private final Lesson lesson;
  private final long seed;
  private final Set<String> tried = new HashSet<>();
  private final List<String> typed = new ArrayList<>();
  private final List<String> problems = new ArrayList<>();
  private boolean afterMistake;
  private int slips;
  private int newClusters;

  DetourRun(Lab lab, Lesson lesson, long seed) {
    this.lab = lab;
    this.lesson = lesson;
    this.seed = seed;
  }

  /**
   * Plays all tasks, also after a problem. The exception lists each problem with the lines that led
   * to it.
   */
  void play(Path folder) throws TrialException, InterruptedException, IOException {
    require("lesson start " + RecordedRun.copy(lesson, folder));
    LessonSession session = LessonSession.in(lab);
    while (!session.isOver()) {
      try {
        step(session);
      } catch (TrialException e) {
        problems.add(
            lab.position() + ": " + e.getMessage() + ", after: " + String.join(" / ", typed));
        if (!afterMistake) {
          break;
        }
        retry();
      }
    }
    if (!problems.isEmpty()) {
      throw new TrialException(String.join("; ", problems));
    }
  }

  private void step(LessonSession session) throws TrialException, InterruptedException {
    ScreenPart wanted = session.wanted().orElse(null);
    if (wanted instanceof ScreenPart.Task task) {
      if (!task.byLearner()) {
        throw new TrialException(task.id() + " did not become true by itself");
      }
      if (!solve(session, task)) {
        retry();
        return;
      }
    }
    CommandResult result =
        lab.run(
            wanted instanceof ScreenPart.Question question
                ? "answer " + question.choices().firstKey()
                : "next",
            this::onReply);
    if (result.status() != 0) {
      if (!afterMistake || !result.hint().contains(Obstacle.RETRY)) {
        throw new TrialException(result.message());
      }
      retry();
    }
  }

  /** The number of wrong moves so far. */
  int slips() {
    return slips;
  }

  /** How many of them needed a new cluster. */
  int newClusters() {
    return newClusters;
  }

  private void onReply(Reply reply) {
    if (reply instanceof Reply.Result result
        && Boolean.TRUE.equals(result.fields().get("newCluster"))) {
      newClusters++;
    }
    if (reply instanceof Reply.Result result && result.kind().equals("typed")) {
      typed.add(
          "(the lesson) " + result.fields().get("line") + ": " + result.fields().get("message"));
    }
  }

  private void retry() throws TrialException {
    afterMistake = false;
    typed.clear();
    require(Obstacle.RETRY);
  }

  private void require(String line) throws TrialException {
    CommandResult result = lab.run(line, this::onReply);
    if (result.status() != 0) {
      throw new TrialException(line + ": " + Style.strip(result.message()));
    }
  }

  /** Returns false if the lesson has asked for a retry in time. */
  private boolean solve(LessonSession session, ScreenPart.Task task)
      throws TrialException, InterruptedException {
    if (task.guidance().steps().isEmpty()) {
      throw new TrialException(
          task.id() + " has no steps; detours need format 3, with type or step");
    }
    SplittableRandom random =
        new SplittableRandom(seed * 31 + (lesson.id() + task.id()).hashCode());
    int steps = (int) task.guidance().steps().stream().map(Guidance.Step::check).distinct().count();
    int mistakeAt = tried.add(task.id()) ? random.nextInt(steps) : -1;
    List<String> hinted = new ArrayList<>();
    HintedLines hints = new HintedLines(session.evaluator(), task, () -> session.nextLine(task));
    String last = "";
    for (int step = 0; ; step++) {
      // On a busy machine the checks lag, and a stale hint would repeat the last step.
      lab.cluster().ifPresent(Cluster::settleOwnEvents);
      session.evaluator().catchUp(lab.view().order(), TIMEOUT);
      String line = hints.await(last);
      if (session.evaluator().done(task.id())) {
        return true;
      }
      if (line.equals(Obstacle.RETRY) && afterMistake && hinted.isEmpty()) {
        return false;
      }
      if (line.isEmpty()
          || line.equals(Obstacle.RETRY)
          || Collections.frequency(hinted, line) == MAX_REPEATS) {
        throw new TrialException(
            task.id()
                + (line.equals(Obstacle.RETRY) ? " asks for a retry too late" : " stays open"));
      }
      if (step == mistakeAt) {
        String move = WrongMoves.draw(task, line, lab.view(), random);
        typed.add("(wrong) " + move);
        var unused = type(move, PATIENCE);
        afterMistake = true;
        slips++;
        hinted.clear();
        last = "";
      } else {
        typed.add(line);
        hinted.add(line);
        last = line;
        CommandResult result = type(line, TIMEOUT);
        if (result.status() == 2) {
          throw new TrialException(
              task.id() + ": the hint's line was refused: " + Style.strip(result.message()));
        }
      }
    }
  }

  private CommandResult type(String line, Duration patience) throws InterruptedException {
    CompletableFuture<CommandResult> result = new CompletableFuture<>();
    Thread command =
        new DaemonThreads("detour").newThread(() -> result.complete(lab.run(line, reply -> {})));
    command.start();
    try {
      command.join(patience.toMillis());
    } finally {
      command.interrupt();
    }
    return result.join();
  }
}
