package sandstore.lessons.grade;

import com.google.common.base.Joiner;
import java.util.ArrayList;
import java.util.List;
import sandstore.lab.reply.Markup;
import sandstore.lab.reply.ResultKind;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.LessonTexts;
import sandstore.lessons.script.ScreenPart;

/** The report of {@code lesson grade} and {@code exercise grade}, which know no assignment. */
public final class ClassReport {
  static final String NO_PROOF =
      "This report assumes honest work. It proves nothing: a submission can be forged.";

  private static final String ONLY_A_SEARCH =
      "A task is a stage in which a search in memory found no failure. That is no proof.";

  private final List<Grade> rows;
  private final List<MissTally.Miss<Asked>> missed;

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
      List<String> remarks) {

    /** The cells that the table and the CSV file have in common. */
    private List<Object> cells(String name, String unknown) {
      Object read = hintsKnown ? hints : unknown;
      return List.of(name, lessons.size(), tasks, tasksOf, right, predictions, read, unaided);
    }
  }

  private record Asked(String lesson, ScreenPart.Question question) {
    String name() {
      return lesson + "/" + question.id();
    }
  }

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
    List<Lesson> neutral = lessons.stream().map(LessonTexts::withoutRun).toList();
    this.stages = stages;
    rows = all.stream().map(one -> one.grade(neutral, stages)).toList();
    missed = missed(neutral, all);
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

  /** Number of submissions. */
  public int size() {
    return rows.size();
  }

  /** Number of submissions with remarks other than warnings. */
  public long withRemarks() {
    return rows.stream()
        .filter(
            g -> g.remarks().stream().anyMatch(remark -> !remark.startsWith(ItemResult.WARNING)))
        .count();
  }

  /** For programs. */
  public Grades fields() {
    return new Grades(
        missed.stream()
            .map(m -> new Mistake(m.graded(), m.missed(), m.most(), m.subject().name()))
            .toList(),
        rows);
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
    for (Grade g : rows) {
      page.append(
          "| %s | %s | %s of %s | %s of %s | %s | %s |\n"
              .formatted(g.cells(Markup.markdown(g.who()), "?").toArray()));
    }
    if (rows.stream().anyMatch(g -> !g.remarks().isEmpty())) {
      page.append("\n## Remarks\n\n");
      rows.forEach(g ->
          g.remarks()
              .forEach(r ->
                  page.append(
                      "- %s: %s\n".formatted(Markup.markdown(g.who()), Markup.markdown(r)))));
    }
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

  private static String line(MissTally.Miss<Asked> m) {
    ScreenPart.Question question = m.subject().question();
    String text = question.text().replaceAll("\\s*\n\\s*", " ");
    return "- **%s of %s** in %s: %s Most wrong answers were %s\n"
        .formatted(m.missed(), m.graded(), m.subject().lesson(), text, question.choice(m.most()));
  }

  /**
   * As CSV (RFC 4180), with one row for each learner. By the byte order mark, Excel knows that it
   * is UTF-8.
   */
  public String csv() {
    StringBuilder table =
        new StringBuilder(
            "\uFEFFname,lessons,tasks,tasks_of,predictions_right,predictions,hints,unaided,remarks\r\n");
    for (Grade g : rows) {
      Joiner.on(',').appendTo(table, g.cells(Markup.spreadsheet(g.who()), ""));
      table.append(',').append(Markup.spreadsheet(String.join("; ", g.remarks()))).append("\r\n");
    }
    return table.toString();
  }

  private static List<MissTally.Miss<Asked>> missed(
      List<Lesson> lessons, List<GradedSubmission> all) {
    MissTally<Asked> tally = new MissTally<>();
    for (Lesson lesson : lessons) {
      for (ScreenPart.Question question : lesson.questions().toList()) {
        Asked asked = new Asked(lesson.id(), question);
        all.stream()
            .flatMap(one -> one.outcomesOf(lesson))
            .flatMap(outcome -> outcome.predictions().stream())
            .filter(answer -> answer.question().equals(question.id()) && answer.graded())
            .forEach(answer -> {
              if (answer.right()) {
                tally.right(asked);
              } else {
                tally.wrong(asked, List.of(answer.said().orElseThrow()));
              }
            });
      }
    }
    return tally.worstFirst();
  }
}
