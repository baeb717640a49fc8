package sandstore.lessons.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sandstore.lab.reply.Style;
import sandstore.lab.reply.TextTable;
import sandstore.lessons.script.Lesson;

/** The lessons as a course: which are done, and which comes next. */
public final class Course {
  private static final int WIDTH = 80;

  /**
   * A lesson or a puzzle.
   *
   * @param next whether it is the recommended next lesson
   * @param opens the lessons that it unlocks
   * @param path the title of the lesson's part of the course
   */
  public record LessonFields(
      boolean begun,
      boolean done,
      String id,
      int minutes,
      boolean next,
      List<String> opens,
      String path,
      List<String> prerequisites,
      String title) {}

  private Course() {}

  /**
   * The first lesson that is not done and whose prerequisites are done; else the first that is not
   * done.
   */
  public static Optional<Lesson> next(List<Lesson> all, LearnerProgress progress) {
    return Recommendation.of(all, progress).map(Recommendation::lesson);
  }

  /** Lessons that only wait for this one. */
  static List<String> unlocks(Lesson lesson, List<Lesson> all, LearnerProgress progress) {
    return all.stream()
        .filter(l -> l.prerequisites().contains(lesson.id()) && !progress.done(l.id()))
        .filter(l -> missing(l, progress).stream().allMatch(lesson.id()::equals))
        .map(Lesson::id)
        .toList();
  }

  /**
   * The course for the terminal: one line for each lesson, and below the next one those that it
   * opens.
   */
  public static List<String> lines(List<Lesson> all, LearnerProgress progress) {
    String next = next(all, progress).map(Lesson::id).orElse("");
    int widest = all.stream().mapToInt(l -> l.id().length()).max().orElse(0);
    List<String> lines = new ArrayList<>();
    for (CoursePath path : CoursePath.of(all)) {
      if (!path.title().isEmpty()) {
        lines.add(
            Style.GOOD.of("── ")
                + Style.STRONG.of(path.title())
                + Style.DIM.of("   " + path.minutes() + " min"));
      }
      for (Lesson lesson : path.lessons()) {
        lines.add(line(lesson, widest, next, progress));
        List<String> opens = unlocks(lesson, all, progress);
        if (!opens.isEmpty() && lesson.id().equals(next)) {
          lines.add(Style.DIM.of("  └ opens " + String.join(", ", opens)));
        }
      }
    }
    PredictionScores scores = PredictionScores.of(all, progress);
    if (scores.made() > 0) {
      lines.add("");
      lines.addAll(scores.lines());
    }
    if (!next.isEmpty()) {
      lines.add("");
      lines.add(Style.DIM.of("to work alone: drill, puzzle list, exercise list"));
      Recommendation.of(all, progress)
          .map(Recommendation::missed)
          .filter(concept -> !concept.isEmpty())
          .ifPresent(
              concept -> lines.add("this follows up your missed prediction on " + concept + ":"));
      lines.add(
          "next: "
              + Style.NODE.of("lesson start " + next)
              + Style.DIM.of("   " + next(all, progress).map(Lesson::title).orElse("")));
    }
    return lines;
  }

  static String line(Lesson lesson, int widest, String next, LearnerProgress progress) {
    String id = lesson.id();
    boolean done = progress.done(id);
    List<String> missing = missing(lesson, progress);
    boolean open = done || missing.isEmpty();
    String name = TextTable.pad(id, widest);
    String unbegun = id.equals(next) ? Style.NODE.of("▸") : open ? "·" : Style.DIM.of("∙");
    String mark = done ? Style.GOOD.of("✔") : progress.hasBegun(id) ? Style.WARN.of("…") : unbegun;
    String state = state(lesson, progress) + (id.equals(next) ? ", next" : "");
    String after = open ? "" : ", after " + String.join(", ", missing);
    String head = mark + " " + (open ? Style.STRONG.of(name) : name);
    boolean fits =
        String.join("  ", Style.strip(head), lesson.title(), state + after).length() < WIDTH;
    return String.join("  ", head, lesson.title(), Style.DIM.of(fits ? state + after : state));
  }

  /** Prerequisites that are not done. */
  public static List<String> missing(Lesson lesson, LearnerProgress progress) {
    return lesson.prerequisites().stream().filter(p -> !progress.done(p)).toList();
  }

  /** A few words: {@code 12 min}, {@code at 2 of 4} or {@code done}. */
  public static String state(Lesson lesson, LearnerProgress progress) {
    String id = lesson.id();
    if (progress.done(id)) {
      return "done" + (progress.hints(id) > 0 ? ", hints " + progress.hints(id) : "");
    }
    return progress.hasBegun(id) ? position(lesson, progress) : lesson.minutes() + " min";
  }

  /** {@code at 2 of 4}: the screen at which the lesson goes on. */
  static String position(Lesson lesson, LearnerProgress progress) {
    if (progress.screen(lesson.id()) >= lesson.guidedScreens()) {
      return lesson.isPuzzle() ? "begun" : "at the last task";
    }
    return "at " + (progress.screen(lesson.id()) + 1) + " of " + lesson.guidedScreens();
  }

  /** The course for programs. */
  public static List<LessonFields> fields(List<Lesson> all, LearnerProgress progress) {
    String next = next(all, progress).map(Lesson::id).orElse("");
    return all.stream()
        .map(l ->
            new LessonFields(
                progress.hasBegun(l.id()),
                progress.done(l.id()),
                l.id(),
                l.minutes(),
                l.id().equals(next),
                unlocks(l, all, progress),
                pathOf(l, all),
                l.prerequisites(),
                l.title()))
        .toList();
  }

  private static String pathOf(Lesson lesson, List<Lesson> all) {
    return CoursePath.of(all).stream()
        .filter(path -> path.lessons().contains(lesson))
        .map(CoursePath::title)
        .findFirst()
        .orElse("");
  }
}
