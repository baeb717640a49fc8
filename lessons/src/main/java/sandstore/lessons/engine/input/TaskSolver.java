// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.input;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import sandstore.lab.Lab;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.syntax.LinePlayer;
import sandstore.lessons.engine.checks.CheckEvaluator;
import sandstore.lessons.engine.checks.Obstacle;
import sandstore.lessons.engine.checks.ScreenChecks;
import sandstore.lessons.engine.checks.TaskWatch;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.NamedCondition;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.script.TypedLine;

/** Does tasks by the lesson's own solutions, in place of a learner. */
public record TaskSolver(
    Lab lab, Lesson lesson, ScreenChecks checks, LinePlayer<TypedLine> player) {
  /** Tests run on busy machines, so checks may take this many times longer than the lesson says. */
  public static final int SLACK = 3;

  private static final int MAX_STEPS = 20;
  private static final Duration HINT_TIMEOUT = Duration.ofSeconds(30);

  /** The time to read a reply, in which the checks may tick. */
  private static final Duration READING = Duration.ofMillis(400);

  /** The time after which a learner types the same line again. */
  private static final Duration REPEAT = Duration.ofSeconds(6);

  /** Completes a task that was just reached. A lesson pack has no solutions, but it has steps. */
  public void solve(ScreenPart.Task task) throws OffScriptException, InterruptedException {
    CheckEvaluator evaluator = checks.evaluator();
    Optional<Lesson.Way> solution = lesson.solutionOf(task.id());
    if (solution.isPresent() && task.byLearner()) {
      requireUnsolved(task, evaluator);
      type(solution.get());
    } else if (task.byLearner() && !task.guidance().steps().isEmpty()) {
      var unused = followHints(task, (typed, next) -> typed.size() < MAX_STEPS);
    } else if (task.byLearner()) {
      throw new OffScriptException(task.id() + " has no solution");
    }
    awaitDone(task, evaluator);
  }

  /** Types a solution or a wrong path, with the values that its task began with. */
  public void type(Lesson.Way way) throws OffScriptException, InterruptedException {
    type(way.lines().stream().map(line -> checks.evaluator().filled(way.of(), line)).toList());
  }

  /** Types lines. Each must succeed, or fail if the lesson says so. */
  public void type(List<TypedLine> lines) throws OffScriptException, InterruptedException {
    LinePlayer.Stop<TypedLine> stop = player.play(lines).orElse(null);
    if (stop != null) {
      throw new OffScriptException(stop.line().surprise(lesson.file(), stop.result()));
    }
  }

  private static void requireUnsolved(ScreenPart.Task task, CheckEvaluator evaluator)
      throws OffScriptException {
    for (TaskWatch.CheckStatus status : evaluator.gradedStatuses(task.id())) {
      if (status.check().kind() == NamedCondition.Kind.CHECK && status.met()) {
        throw new OffScriptException(
            task.id() + ": " + status.check().name() + " is true before anything was done");
      }
    }
  }

  /**
   * Types the lines that the hints name, at the pace of a learner. A step may be meant to fail, so
   * only the checks judge it.
   *
   * @param goesOn gets the lines so far, and the next one
   * @return the line that was not typed, such as {@code retry}; empty if the task is done, or the
   *     hints name no line in time
   */
  public String followHints(ScreenPart.Task task, BiPredicate<List<String>, String> goesOn)
      throws InterruptedException {
    List<String> typed = new ArrayList<>();
    String line = awaitHint(task, "");
    while (!line.isEmpty() && !line.equals(Obstacle.RETRY) && goesOn.test(typed, line)) {
      var unused = player.play(TypedLine.of(line));
      typed.add(line);
      line = awaitHint(task, line);
    }
    return line;
  }

  private String awaitHint(ScreenPart.Task task, String last) throws InterruptedException {
    long start = System.nanoTime();
    lab.cluster().ifPresent(Cluster::settleOwnEvents); // a stale hint would repeat the last step
    while (!checks.evaluator().awaitDone(task, READING)) {
      checks.awaitResults();
      String line = checks.help(task).nextLine();
      Duration wait = line.isEmpty() ? HINT_TIMEOUT : line.equals(last) ? REPEAT : Duration.ZERO;
      if (System.nanoTime() - start >= wait.toNanos()) {
        return line;
      }
    }
    return "";
  }

  private void awaitDone(ScreenPart.Task task, CheckEvaluator evaluator)
      throws OffScriptException, InterruptedException {
    Duration timeout = lesson.setup().atPace(task.within()).multipliedBy(SLACK);
    if (!evaluator.awaitDone(task, timeout)) {
      String open =
          evaluator.gradedStatuses(task.id()).stream()
              .filter(status -> !status.met())
              .map(s -> s.check().name() + (s.broken() ? " came true" : " saw " + s.saw()))
              .collect(Collectors.joining("; "));
      throw new OffScriptException(
          "%s was not met within %s ms: %s".formatted(task.id(), timeout.toMillis(), open));
    }
    Optional<String> mistake = evaluator.stuck(task.id());
    if (mistake.isPresent()) {
      throw new OffScriptException(task.id() + ": the solution is called stuck: " + mistake.get());
    }
  }
}
