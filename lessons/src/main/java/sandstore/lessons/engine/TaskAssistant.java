// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import sandstore.lab.CommandContext;
import sandstore.lab.ExpectationFailedException;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.engine.TaskWatch.CheckStatus;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.script.TypedLine;

/**
 * Helps with the open task: says what is missing, and gives hints and solutions. The caller holds
 * the lock of the lesson.
 */
final class TaskAssistant {
  private final LessonPlayer player;
  private final LessonPosition position;
  private final Lesson lesson;
  private final LessonText texts;
  private final ScreenChecks checks;
  private final LessonInput input;

  TaskAssistant(LessonPlayer player, LessonInput input) {
    this.player = player;
    this.position = player.position();
    this.lesson = position.lesson();
    this.texts = player.texts();
    this.checks = player.checks();
    this.input = input;
  }

  void check(CommandContext context) {
    ScreenPart.Task task = here(position.current(ScreenPart.Task.class), "nothing is checked here");
    List<CheckStatus> statuses = checks.evaluator().statuses(task.id());
    List<String> text = texts.checked(statuses);
    context.result("standing", Map.of("text", LessonText.plain(text)), text);
    if (statuses.stream().anyMatch(CheckStatus::broken)) {
      throw new ExpectationFailedException(
          "a rule of this task was broken: retry starts the task again");
    }
    if (!checks.evaluator().done(task.id())) {
      throw new ExpectationFailedException("not yet: " + missing(task));
    }
  }

  void hint(CommandContext context) throws InterruptedException {
    checks.evaluator().catchUp(player.lab().view().order());
    input.refuseIfAsked("a question has no hints: choose an answer");
    ScreenPart.Task task = learnersTask();
    player.hint(context, task);
  }

  void solution(CommandContext context) throws InterruptedException {
    input.refuseIfAsked("a question has no solution: choose an answer");
    ScreenPart.Task task = learnersTask();
    checks.evaluator().catchUp(player.lab().view().order());
    if (!task.guidance().unaided() || checks.evaluator().done(task.id())) {
      player.hint(context, task);
      return;
    }

    List<String> text =
        texts.aside(
            "one solution",
            lesson.isPuzzle() ? PuzzleText.solution(lesson, task) : player.help(task).solution());
    player.hints().solutionShown(task.id());
    context.result("solution", Map.of("text", LessonText.plain(text)), text);
  }

  void show(CommandContext context) throws InterruptedException {
    ScreenPart.Task task = learnersTask();
    TypedLine line;
    do { // a line that only waits is no step for the class
      line = input.audience().nextSolutionLine(lesson, task);
      player.type(context, line);
    } while (context.showsCards() && !line.isShown() && input.audience().canShowLine(lesson, task));
  }

  private ScreenPart.Task learnersTask() {
    var task = position.current(ScreenPart.Task.class).filter(ScreenPart.Task::byLearner);
    return here(task, "there is no task here");
  }

  private static <T> T here(Optional<T> part, String otherwise) {
    return part.orElseThrow(() -> new UsageException(otherwise, "task shows what to do"));
  }

  private String inTheWay(ScreenPart.Task task) {
    if (player.lab().view().clock().isStopped() && !player.folder().clock().isSubject()) {
      return "The clock is stopped; clock run continues. ";
    }
    TaskHelp help = player.help(task);
    return help.obstacle()
        .map(o -> o.text() + " ")
        .or(() -> help.needs().map(text -> "It needs " + text + ". "))
        .orElse(
            help.nextLine().isEmpty() && !task.guidance().steps().isEmpty()
                ? "Wait a moment. "
                : "");
  }

  private String missing(ScreenPart.Task task) {
    return checks.evaluator().statuses(task.id()).stream()
        .filter(s -> !s.met())
        .map(s -> LessonText.words(s.check().name()))
        .collect(Collectors.joining(", "));
  }

  /** The error for a learner who wants to leave an open task. */
  UsageException notDone(ScreenPart.Task task) {
    return new UsageException(
        "this task is not done yet; these checks are open: " + missing(task),
        inTheWay(task) + "task shows it again; hint helps; retry starts it again");
  }
}
