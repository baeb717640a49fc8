// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.script.TypedLine;

/** The texts in which a puzzle differs from a lesson. Pure. */
public final class PuzzleText {
  private PuzzleText() {}

  /** The first unsolved puzzle. */
  public static Optional<Lesson> next(List<Lesson> all, LearnerProgress progress) {
    return all.stream().filter(puzzle -> !progress.done(puzzle.id())).findFirst();
  }

  /** The lines of {@code puzzle list}. */
  public static List<String> list(List<Lesson> all, LearnerProgress progress) {
    String next = next(all, progress).map(Lesson::id).orElse("");
    int widest = all.stream().mapToInt(puzzle -> puzzle.id().length()).max().orElse(0);
    List<String> lines = new ArrayList<>();
    all.forEach(puzzle -> lines.add(Course.line(puzzle, widest, next, progress)));
    if (!next.isEmpty()) {
      lines.addAll(List.of("", "next: " + Style.NODE.of("puzzle start " + next)));
    }
    return lines;
  }

  /** The author's solution as Markdown. Tests play the same lines. */
  public static String solution(
      Lesson puzzle, ScreenPart.Task goal, UnaryOperator<TypedLine> withValues) {
    List<TypedLine> lines =
        puzzle
            .solutionOf(goal.id())
            .orElseThrow(() ->
                new UsageException("this puzzle was packed without its solution", "hint helps"))
            .lines();
    return IntStream.range(0, lines.size())
        .mapToObj(i ->
            (i + 1)
                + ". `"
                + withValues.apply(lines.get(i)).text()
                + "`"
                + (lines.get(i).fails() ? " (it gets no OK)" : ""))
        .collect(
            Collectors.joining(
                "\n", "If you have changed the cluster, type `retry` first.\n\n", ""));
  }

  public static List<String> summary(Lesson puzzle, LearnerProgress progress) {
    List<String> text =
        new ArrayList<>(List.of("concepts: " + String.join(", ", puzzle.concepts())));
    next(LessonCatalog.puzzles().all(), progress)
        .ifPresentOrElse(
            next ->
                text.add("next puzzle: `puzzle start " + next.id() + "` (" + next.title() + ")"),
            () -> text.add("next: `drill` or `exercise list`"));
    text.add("you can still try faults on this cluster; `puzzle quit` deletes it");
    return text;
  }
}
