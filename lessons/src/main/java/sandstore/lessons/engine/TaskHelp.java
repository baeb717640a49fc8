// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import sandstore.lab.Lab;
import sandstore.lessons.script.NamedCondition;
import sandstore.lessons.script.Placeholders;
import sandstore.lessons.script.ScreenPart;

/**
 * What the lab can say about an open task at one moment: what is in the way, the hints that still
 * help, and the solution.
 */
final class TaskHelp {
  /**
   * A hint; {@code number} counts from 0, and is past the lesson's hints for one that the lab has
   * made.
   */
  record NumberedHint(int number, String markdown) {}

  private final Lab lab;
  private final ScreenPart.Task task;
  private final CheckEvaluator evaluator;
  private final List<String> written;
  private final boolean isPuzzle;
  private final List<TaskWatch.CheckStatus> statuses;
  private final TaskGuide.Advice advice;

  TaskHelp(Lab lab, LessonPosition position, ScreenPart.Task task, CheckEvaluator evaluator) {
    this.lab = lab;
    this.isPuzzle = position.lesson().isPuzzle();
    this.task = task;
    this.evaluator = evaluator;
    this.written = position.lesson().hintSteps(task.id());
    this.statuses = evaluator.statuses(task.id());
    this.advice =
        lab.cluster().isEmpty()
                && !task.guidance().steps().isEmpty()
                && position.lesson().setup().up().isPresent()
            ? new TaskGuide.Advice(
                Optional.of(new Obstacle("The lesson's cluster is down.", Obstacle.RETRY)), "", "")
            : evaluator.advice(task.id(), position.lesson().choosesLeader(position.screen()));
  }

  /** What is in the way. An unaided task has many ways, so only its own rules count. */
  Optional<Obstacle> obstacle() {
    boolean brokeARule = advice.check().isEmpty();
    return advice
        .obstacle()
        .filter(o -> !evaluator.done(task.id()) && (brokeARule || !task.guidance().unaided()));
  }

  /** The line to type now; empty if the learner must wait. */
  String nextLine() {
    String line = advice.next();
    boolean runs =
        line.endsWith("&") && lab.jobs().running(); // a job of the learner may be this step
    return runs ? "" : line;
  }

  /** The name of a check; for the first open one, also what it lacks. */
  String label(TaskWatch.CheckStatus status) {
    String name = status.check().name();
    return LessonText.label(status)
        + (name.equals(advice.check()) || (isPuzzle && !status.met())
            ? needs(name).map(text -> ": needs " + text).orElse("")
            : "");
  }

  Optional<String> needs() {
    return needs(advice.check());
  }

  private Optional<String> needs(String check) {
    return Optional.ofNullable(task.guidance().needs().get(check))
        .map(
            text ->
                Placeholders.fill(text, brace -> evaluator.value(brace.expression(), lab.view())));
  }

  /**
   * The hints from after the last step that is done, up to the present step. The last one names the
   * line.
   */
  List<NumberedHint> hints() {
    if (task.guidance().steps().isEmpty() || task.guidance().unaided()) {
      return GivenHints.useful(task, written, statuses).stream()
          .map(n -> new NumberedHint(n, written.get(n)))
          .toList();
    }
    List<NumberedHint> hints = new ArrayList<>();
    String line = nextLine();
    for (int n = 0; n < written.size(); n++) {
      String hint = written.get(n);
      if (!line.isEmpty() && hint.equals(line)) {
        hints.add(new NumberedHint(n, hint));
        return hints;
      }
      if (namesStep(hint, false)) {
        break;
      }
      if (namesStep(hint, true)) {
        hints.clear();
      } else {
        hints.add(new NumberedHint(n, hint));
      }
    }
    int number =
        written.size() + (int) statuses.stream().takeWhile(TaskWatch.CheckStatus::met).count();
    hints.add(new NumberedHint(number, line.isEmpty() ? waiting() : "Type `" + line + "`."));
    return hints;
  }

  /** Whether the hint ends with the line of a check that is met, or of one that is open. */
  private boolean namesStep(String hint, boolean met) {
    return statuses.stream()
        .filter(s -> s.met() == met)
        .flatMap(s -> task.guidance().lines(s.check().name()).stream())
        .anyMatch(line -> hint.endsWith(line) || hint.endsWith(line + "`"));
  }

  private String waiting() {
    return "Wait a moment for *"
        + LessonText.words(advice.check())
        + "*"
        + needs().map(text -> ", which needs " + text).orElse("")
        + ". If it does not come, `why` says what is wrong, and `retry` starts again.";
  }

  /**
   * The lines from here to the goal, as a Markdown list. After a dead end, they begin with a retry.
   */
  String solution() {
    boolean again = advice.obstacle().filter(Obstacle::isDeadEnd).isPresent();
    List<String> steps = new ArrayList<>();
    advice.obstacle().ifPresent(o -> steps.add("`" + o.remedy() + "`"));
    for (TaskWatch.CheckStatus status : statuses) {
      if (status.check().kind() == NamedCondition.Kind.CHECK && (again || !status.met())) {
        List<String> lines = task.guidance().lines(status.check().name());
        boolean present =
            !again && status.check().name().equals(advice.check()) && !advice.line().isEmpty();
        lines = oneVariant(lines, present ? advice.line() : "");
        if (present) {
          lines =
              lines.size() == 1
                  ? List.of(advice.line())
                  : lines.subList(Math.max(0, lines.indexOf(advice.line())), lines.size());
        }
        lines.forEach(line -> steps.add("`" + line + "`"));
        if (lines.isEmpty()) {
          steps.add("wait for *" + LessonText.label(status) + "*");
        }
      }
    }
    return IntStream.range(0, steps.size())
        .mapToObj(n -> (n + 1) + ". " + steps.get(n))
        .collect(Collectors.joining("\n"));
  }

  /**
   * A step that has more or fewer commands than the last one is a variant of it. A solution names
   * only one of them.
   */
  static List<String> oneVariant(List<String> lines, String present) {
    String usual = lines.isEmpty() ? "" : lines.get(lines.size() - 1);
    Predicate<String> isVariant =
        line ->
            !line.equals(usual)
                && (List.of(line.split("; ")).contains(usual)
                    || List.of(usual.split("; ")).contains(line));
    return !present.isEmpty() && isVariant.test(present)
        ? List.of(present)
        : lines.stream().filter(isVariant.negate()).toList();
  }
}
