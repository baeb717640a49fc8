// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.checks;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import sandstore.lab.Lab;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.script.Guidance;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.NamedCondition;
import sandstore.lessons.script.Placeholders;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.script.TypedLine;

/**
 * What the lab can say about an open task at one moment: what is in the way, the hints that still
 * help, and the solution.
 */
public final class TaskHelp {
  /**
   * A hint; {@code number} counts from 0, and is past the lesson's hints for one that the lab has
   * made.
   */
  public record NumberedHint(int number, String markdown) {}

  private final Lab lab;
  private final ScreenPart.Task task;
  private final CheckEvaluator evaluator;
  private final Guidance guidance;
  private final List<String> written;
  private final boolean isPuzzle;
  private final List<TaskWatch.CheckStatus> statuses;
  private final TaskGuide.Advice advice;

  TaskHelp(Lab lab, Lesson lesson, int screen, ScreenPart.Task task, CheckEvaluator evaluator) {
    this.lab = lab;
    this.isPuzzle = lesson.isPuzzle();
    this.task = task;
    this.evaluator = evaluator;
    this.guidance = task.guidance().withLines(line -> evaluator.filled(task.id(), line));
    this.written = lesson.hintSteps(task.id());
    this.statuses = evaluator.statuses(task.id());
    this.advice =
        lab.cluster().isEmpty()
                && !task.guidance().steps().isEmpty()
                && lesson.setup().up().isPresent()
            ? new TaskGuide.Advice(
                Optional.of(new Obstacle("The lesson's cluster is down.", Obstacle.RETRY)), "", "")
            : evaluator.advice(task.id(), lesson.choosesLeader(screen));
  }

  /** The checks as the learner sees them. */
  public List<TaskWatch.CheckStatus> statuses() {
    return statuses;
  }

  public boolean isDone() {
    return evaluator.done(task.id());
  }

  /** The names of the checks that are not met, in words. */
  public String openChecks() {
    return statuses.stream()
        .filter(status -> !status.met())
        .map(status -> NamedCondition.words(status.check().name()))
        .collect(Collectors.joining(", "));
  }

  /**
   * The error for a learner who wants to leave the open task.
   *
   * @param clockIsSubject whether the lesson controls the clock now
   */
  public UsageException notDone(boolean clockIsSubject) {
    String inTheWay =
        lab.view().clock().isStopped() && !clockIsSubject
            ? "The clock is stopped; clock run continues. "
            : obstacle()
                .map(found -> found.text() + " ")
                .or(() -> needs().map(text -> "It needs " + text + ". "))
                .orElse(
                    nextLine().isEmpty() && !task.guidance().steps().isEmpty()
                        ? "Wait a moment. "
                        : "");
    return new UsageException(
        "this task is not done yet; these checks are open: " + openChecks(),
        inTheWay + "task shows it again; hint helps; retry starts it again");
  }

  /** What is in the way. An unaided task has many ways, so only its own rules count. */
  public Optional<Obstacle> obstacle() {
    boolean brokeARule = advice.check().isEmpty();
    return advice
        .obstacle()
        .filter(o -> !evaluator.done(task.id()) && (brokeARule || !task.guidance().unaided()));
  }

  /** The line of the first open check, whatever is in the way. */
  public String stepLine() {
    return advice.line();
  }

  /** The line to type now; empty if the learner must wait. */
  public String nextLine() {
    String line = advice.next();
    boolean runs =
        line.endsWith("&") && lab.jobs().running(); // a job of the learner may be this step
    return runs ? "" : line;
  }

  /** The text beside a check's mark. A {@code never} that is not true is a rule that was kept. */
  public static String name(TaskWatch.CheckStatus status) {
    String words = NamedCondition.words(status.check().name());
    if (!isRule(status) || status.broken()) {
      return words;
    }
    return status.needs().isEmpty()
        ? "avoided so far: " + words
        : "rule kept: " + Placeholders.fill(status.needs(), brace -> Optional.empty());
  }

  private static boolean isRule(TaskWatch.CheckStatus status) {
    return status.check().kind() == NamedCondition.Kind.NEVER;
  }

  /** The same; for the first open check, also what it lacks. */
  public String label(TaskWatch.CheckStatus status) {
    String name = status.check().name();
    return name(status)
        + (name.equals(advice.check()) || (isPuzzle && !status.met() && !isRule(status))
            ? needs(name).map(text -> ": needs " + text).orElse("")
            : "");
  }

  Optional<String> needs() {
    return needs(advice.check());
  }

  private Optional<String> needs(String check) {
    return Optional.ofNullable(task.guidance().needs().get(check))
        .map(text ->
            Placeholders.fill(text, brace -> evaluator.value(brace.expression(), lab.view())));
  }

  /**
   * The hints from after the last step that is done, up to the present step. The last one names the
   * line.
   */
  public List<NumberedHint> hints() {
    if (task.guidance().steps().isEmpty() || task.guidance().unaided()) {
      // A hint that is only the command of a met check would make the learner repeat that step.
      List<String> typed =
          task.offers().stream()
              .filter(offer -> isMet(offer.name()))
              .map(NamedCondition::condition)
              .toList();
      return IntStream.range(0, written.size())
          .filter(n -> !typed.contains(written.get(n)))
          .mapToObj(n -> new NumberedHint(n, written.get(n)))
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

  private boolean isMet(String check) {
    return statuses.stream()
        .anyMatch(status -> status.met() && status.check().name().equals(check));
  }

  /** Whether the hint ends with the line of a check that is met, or of one that is open. */
  private boolean namesStep(String hint, boolean met) {
    return statuses.stream()
        .filter(s -> s.met() == met)
        .flatMap(s -> guidance.lines(s.check().name()).stream())
        .anyMatch(line -> hint.endsWith(line) || hint.endsWith(line + "`"));
  }

  private String waiting() {
    return "Wait a moment for *"
        + NamedCondition.words(advice.check())
        + "*"
        + needs().map(text -> ", which needs " + text).orElse("")
        + ". If it does not come, `why` says what is wrong, and `retry` starts again.";
  }

  /**
   * The lines from here to the goal, as a Markdown list. After a dead end, they begin with a retry.
   */
  public String solution() {
    boolean again = advice.obstacle().filter(Obstacle::isDeadEnd).isPresent();
    List<String> steps = new ArrayList<>();
    advice.obstacle().ifPresent(o -> steps.add("`" + o.remedy() + "`"));
    for (TaskWatch.CheckStatus status : statuses) {
      if (status.check().kind() == NamedCondition.Kind.CHECK && (again || !status.met())) {
        List<String> lines = guidance.lines(status.check().name());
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
          steps.add("wait for *" + name(status) + "*");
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
  public static List<String> oneVariant(List<String> lines, String present) {
    String usual = lines.isEmpty() ? "" : lines.get(lines.size() - 1);
    Predicate<String> isVariant =
        line ->
            !line.equals(usual)
                && (TypedLine.of(line).commands().contains(usual)
                    || TypedLine.of(usual).commands().contains(line));
    return !present.isEmpty() && isVariant.test(present)
        ? List.of(present)
        : lines.stream().filter(isVariant.negate()).toList();
  }
}
