package sandstore.lessons.grade;

import com.google.common.base.Joiner;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import sandstore.lab.reply.Markup;
import sandstore.lab.reply.ResultKind;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.LessonTexts;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.work.HelpTaken;

/** The report of {@code lesson grade} and {@code exercise grade}, which know no assignment. */
public final class ClassReport {
  static final String NO_PROOF =
      "This report assumes honest work. It proves nothing: a submission can be forged.";

  private static final String ONLY_A_SEARCH =
      "A task is a stage in which a search in memory found no failure. That is no proof.";

  private final List<Lesson> lessons;
  private final List<GradedSubmission> all;

  /** The tasks of a programming exercise; 0 in a report about lessons. */
  private final int stages;

  /** The grades of a class. */
  @ResultKind("grades")
  public record Grades(List<Mistake> missed, List<Grade> submissions) {}

  /**
   * @param who the learner
   * @param tasks guided tasks that were solved
   * @param tasksOf all guided tasks
   * @param right correct predictions
   * @param predictions all graded predictions
   * @param hintsKnown false if an earlier lab has not recorded some hints
   * @param unaided unaided tasks that were solved without their solution
   */
  record Grade(
      String who,
      List<String> lessons,
      long tasks,
      long tasksOf,
      long right,
      long predictions,
      long hints,
      boolean hintsKnown,
      long unaided,
      List<String> remarks) {}

  /**
   * @param answered all answers
   * @param missed wrong answers
   * @param most the most frequent wrong answer
   */
  record Mistake(int answered, int missed, String most, String question) {}

  ClassReport(List<Lesson> lessons, List<GradedSubmission> all) {
    this(lessons, all, 0);
  }

  ClassReport(List<Lesson> lessons, List<GradedSubmission> all, int stages) {
    this.stages = stages;
    this.lessons = lessons.stream().map(LessonTexts::withoutRun).toList();
    this.all = List.copyOf(all);
  }

  /** Grades all lessons and puzzles that these submissions have. */
  public static ClassReport ofLessons(Grader grader, List<HandIn> found, List<Lesson> lessons)
      throws InterruptedException {
    List<HandIn> handIns = found.stream().filter(handIn -> !handIn.stray()).toList();
    List<String> names = HandIn.names(handIns);
    List<List<ItemResult>> results =
        grader.grade(
            handIns,
            one -> one.lessons().stream().map(id -> LessonItem.anyWork(id, lessons)).toList());
    SharedWork shared = new SharedWork(names, results);
    List<GradedSubmission> rows = new ArrayList<>();
    for (int i = 0; i < handIns.size(); i++) {
      List<String> same = shared.remarks(i, ItemResult.Fingerprint.RECORDING);
      rows.add(GradedSubmission.ofLessons(names.get(i), handIns.get(i), results.get(i), same));
    }
    return new ClassReport(lessons, rows);
  }

  /** Grades one program of each submission, as a lesson with so many tasks. */
  public static ClassReport ofPrograms(
      Grader grader, List<HandIn> handIns, ProgramItem item, int stages)
      throws InterruptedException {
    List<String> names = HandIn.names(handIns);
    List<List<ItemResult>> results = grader.grade(handIns, _ -> List.of(item));
    SharedWork shared = new SharedWork(names, results);
    List<GradedSubmission> rows = new ArrayList<>();
    for (int i = 0; i < handIns.size(); i++) {
      rows.add(
          GradedSubmission.ofProgram(
              names.get(i),
              item.name(),
              handIns.get(i),
              results.get(i),
              shared.firstOwnerOfProgram(i)));
    }
    return new ClassReport(List.of(), rows, stages);
  }

  /**
   * A question with wrong answers.
   *
   * @param most the wrong answer that most learners gave
   */
  private record Missed(
      String lesson, ScreenPart.Question question, int wrong, int answered, String most) {}

  /** Number of submissions. */
  public int size() {
    return all.size();
  }

  /** Number of submissions with remarks other than warnings. */
  public long withRemarks() {
    return all.stream()
        .filter(
            g -> g.remarks().stream().anyMatch(remark -> !remark.startsWith(ItemResult.WARNING)))
        .count();
  }

  /** For programs. */
  public Grades fields() {
    return new Grades(
        missed().stream()
            .map(m ->
                new Mistake(
                    m.answered(), m.wrong(), m.most(), m.lesson() + "/" + m.question().id()))
            .toList(),
        all.stream().map(this::grade).toList());
  }

  private Grade grade(GradedSubmission g) {
    return new Grade(
        g.who(),
        g.lessons(),
        guidedTasks(g),
        tasksOf(g.lessons()),
        g.right(),
        g.graded(),
        g.hints(),
        g.hintsKnown(),
        unaidedTasks(g, true),
        g.remarks());
  }

  /** In Markdown, which is also shown on the terminal. */
  public List<String> lines() {
    StringBuilder page =
        new StringBuilder(
            """
            # Submissions

            | who | lessons | tasks | predictions | hints | unaided |
            |---|---|---|---|---|---|
            """);
    for (GradedSubmission g : all) {
      String who = Markup.markdown(g.who());
      String tasks = guidedTasks(g) + " of " + tasksOf(g.lessons());
      page.append("| %s | %s | %s ".formatted(who, g.lessons().size(), tasks));
      page.append(
          "| %s of %s | %s | %s |\n"
              .formatted(
                  g.right(), g.graded(), g.hintsKnown() ? g.hints() : "?", unaidedTasks(g, true)));
    }
    if (all.stream().anyMatch(g -> !g.remarks().isEmpty())) {
      page.append("\n## Remarks\n\n");
      all.forEach(g ->
          g.remarks()
              .forEach(r ->
                  page.append(
                      "- %s: %s\n".formatted(Markup.markdown(g.who()), Markup.markdown(r)))));
    }
    List<Missed> missed = missed();
    if (!missed.isEmpty()) {
      page.append("\n## Predictions with wrong answers, the most missed first\n\n");
      missed.forEach(m -> page.append(line(m)));
    }
    return page.append("\n")
        .append(stages == 0 ? NO_PROOF : ONLY_A_SEARCH)
        .toString()
        .lines()
        .toList();
  }

  private static String line(Missed m) {
    String question = m.question().text().replaceAll("\\s*\n\\s*", " ");
    return "- **%s of %s** in %s: %s Most wrong answers were %s\n"
        .formatted(m.wrong(), m.answered(), m.lesson(), question, m.question().choice(m.most()));
  }

  /**
   * As CSV (RFC 4180), with one row for each learner. By the byte order mark, Excel knows that it
   * is UTF-8.
   */
  public String csv() {
    StringBuilder table =
        new StringBuilder(
            "\uFEFFname,lessons,tasks,tasks_of,predictions_right,predictions,hints,unaided,remarks\r\n");
    for (GradedSubmission g : all) {
      table
          .append(
              Joiner.on(',')
                  .join(
                      Markup.spreadsheet(g.who()),
                      g.lessons().size(),
                      guidedTasks(g),
                      tasksOf(g.lessons()),
                      g.right(),
                      g.graded(),
                      g.hintsKnown() ? g.hints() : "",
                      unaidedTasks(g, true),
                      Markup.spreadsheet(String.join("; ", g.remarks()))))
          .append("\r\n");
    }
    return table.toString();
  }

  private long guidedTasks(GradedSubmission g) {
    return g.tasks() - unaidedTasks(g, false);
  }

  /**
   * They count apart, so that editions with and without them give the same grades.
   *
   * @param alone leaves out those whose solution was shown
   */
  private long unaidedTasks(GradedSubmission g, boolean alone) {
    return lessons.stream()
        .mapToLong(lesson ->
            lesson
                .tasks()
                .filter(task ->
                    task.guidance().unaided()
                        && g.outcomes().stream()
                            .anyMatch(o ->
                                o.lesson().equals(lesson.id())
                                    && o.done().contains(task.id())
                                    && !(alone && o.took(task.id(), HelpTaken.SOLUTION))))
                .count())
        .sum();
  }

  private long tasksOf(List<String> ids) {
    return stages
        + lessons.stream()
            .filter(l -> ids.contains(l.id()))
            .mapToLong(l -> l.tasks().filter(t -> !t.guidance().unaided()).count())
            .sum();
  }

  /** Those with the largest share of wrong answers first. */
  private List<Missed> missed() {
    return lessons.stream()
        .flatMap(lesson -> lesson.questions().flatMap(q -> missed(lesson, q).stream()))
        .sorted(
            Comparator.comparingDouble((Missed m) -> -(double) m.wrong() / m.answered())
                .thenComparingInt(m -> -m.wrong()))
        .toList();
  }

  private Optional<Missed> missed(Lesson lesson, ScreenPart.Question question) {
    List<ScreenOutcome.Prediction> answers =
        all.stream()
            .flatMap(g -> g.outcomes().stream())
            .filter(o -> o.lesson().equals(lesson.id()))
            .flatMap(o -> o.predictions().stream())
            .filter(p -> p.question().equals(question.id()) && p.graded())
            .toList();
    List<String> wrong =
        answers.stream().filter(p -> !p.right()).map(p -> p.said().orElseThrow()).toList();
    return wrong.stream()
        .distinct()
        .sorted()
        .max(Comparator.comparingInt(choice -> Collections.frequency(wrong, choice)))
        .map(most -> new Missed(lesson.id(), question, wrong.size(), answers.size(), most));
  }
}
