// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.driver;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import sandstore.lab.CommandContext;
import sandstore.lab.ExpectationFailedException;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.catalog.PuzzleText;
import sandstore.lessons.engine.checks.CheckEvent;
import sandstore.lessons.engine.checks.TaskHelp;
import sandstore.lessons.engine.checks.TaskWatch;
import sandstore.lessons.engine.input.Audience;
import sandstore.lessons.engine.machine.LessonState;
import sandstore.lessons.engine.machine.LessonStep;
import sandstore.lessons.engine.machine.Phase;
import sandstore.lessons.engine.output.LessonText;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.script.TypedLine;
import sandstore.lessons.work.HelpTaken;
import sandstore.lessons.work.WorkHistory;

/**
 * The commands that help with the open task, and do not move the lesson. The caller holds the lock
 * of the lesson.
 */
record TaskAssistant(LessonDriver driver, CommandContext context) {
  void check() {
    TaskHelp help =
        driver.checks.help(
            openTask("nothing is checked here", LessonStep.Kind.TASK, LessonStep.Kind.EXPECT));
    List<String> text = driver.texts.checked(help.statuses());
    context.result(new Aside(LessonText.plain(text)), text);
    if (help.statuses().stream().anyMatch(TaskWatch.CheckStatus::broken)) {
      throw new ExpectationFailedException(
          "a rule of this task was broken: retry starts the task again");
    }
    if (!help.isDone()) {
      throw new ExpectationFailedException("not yet: " + help.openChecks());
    }
  }

  /** {@code lesson check} and {@code solution}. */
  @ResultKind({"standing", "solution"})
  record Aside(List<String> text) {}

  /**
   * Shows the next hint; in a dead end, the way out.
   *
   * @throws UsageException if no hint is left that helps
   */
  void hint() throws InterruptedException {
    ScreenPart.Task task = learnersTask("a question has no hints: choose an answer");
    LessonText texts = driver.texts;
    TaskHelp help = driver.checks.help(task);
    if (help.isDone()) {
      texts.print(context, texts.result(new CheckEvent.Done(task)));
    } else if (help.obstacle().isPresent()) {
      texts.print(context, texts.obstacle(help.obstacle().get()));
    } else {
      TaskHelp.NumberedHint hint = driver.hints.next(task.id(), help.hints());
      save(history -> history.add(new HelpTaken(task.id(), String.valueOf(hint.number()))));
      String read = driver.values.hint(hint.markdown(), driver.checks::value);
      int count = driver.lesson.hintSteps(task.id()).size();
      texts.print(context, texts.hint(read, hint.number(), count, task.guidance().unaided()));
    }
  }

  void solution() throws InterruptedException {
    ScreenPart.Task task = learnersTask("a question has no solution: choose an answer");
    TaskHelp help = driver.checks.help(task);
    if (!task.guidance().unaided() || help.isDone()) {
      hint();
      return;
    }
    Lesson lesson = driver.lesson;
    List<String> text =
        driver.texts.aside(
            "one solution",
            lesson.isPuzzle()
                ? PuzzleText.solution(
                    lesson, task, line -> driver.checks.evaluator().filled(task.id(), line))
                : help.solution());
    save(history -> history.addSolution(task.id()));
    driver.hints.solutionShown(task.id());
    context.result("solution", new Aside(LessonText.plain(text)), text);
  }

  private interface HistoryChange {
    void apply(WorkHistory history) throws IOException;
  }

  /** Help that cannot be saved is not given. */
  private void save(HistoryChange change) {
    try {
      Optional<WorkHistory> history = driver.checks.history();
      if (history.isPresent()) {
        change.apply(history.get());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void show() throws InterruptedException {
    ScreenPart.Task task = openTask("there is no task here", LessonStep.Kind.TASK);
    Audience audience = driver.audience;
    TypedLine line;
    do { // a line that only waits is no step for the class
      line = audience.nextSolutionLine(driver.lesson, task);
      driver.type(context, driver.checks.evaluator().filled(task.id(), line));
    } while (context.showsCards() && !line.isShown() && audience.canShowLine(driver.lesson, task));
  }

  private ScreenPart.Task learnersTask(String atQuestion) throws InterruptedException {
    driver.checks.awaitResults();
    LessonState state = driver.state();
    if (state.phase() == Phase.ASKING) {
      String letters = driver.steps.question(driver.steps.get(state.place())).letters();
      throw new UsageException(atQuestion, "answer " + letters);
    }
    return openTask("there is no task here", LessonStep.Kind.TASK);
  }

  private ScreenPart.Task openTask(String otherwise, LessonStep.Kind... kinds) {
    LessonState state = driver.state();
    LessonStep step = driver.steps.get(state.place());
    if (state.phase() == Phase.READING || !step.is(kinds)) {
      throw new UsageException(otherwise, "task shows what to do");
    }
    return driver.steps.task(step);
  }
}
