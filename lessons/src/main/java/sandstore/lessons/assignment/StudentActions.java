// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import com.google.common.base.Ascii;
import com.google.common.collect.Iterables;
import com.google.common.collect.Streams;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sandstore.lab.CommandContext;
import sandstore.lab.consent.NamedProgram;
import sandstore.lab.output.OutputFile;
import sandstore.lab.process.LabHome;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.lab.reply.TextTable;
import sandstore.lab.syntax.CommandLineParser;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.catalog.AddedLessons;
import sandstore.lessons.command.LessonOutput;
import sandstore.lessons.engine.driver.LessonSession;
import sandstore.lessons.engine.machine.LessonState;
import sandstore.lessons.grade.Grader;
import sandstore.lessons.grade.GradingLimits;
import sandstore.lessons.grade.Item;
import sandstore.lessons.grade.ItemResult;
import sandstore.lessons.grade.ItemResult.Outcome;
import sandstore.lessons.grade.ProgramItem;
import sandstore.lessons.grade.SavedVerdicts;
import sandstore.lessons.grade.SubmissionDraft;
import sandstore.lessons.page.MarkdownText;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.work.Student;
import sandstore.wire.text.English;

/** The actions of {@code assignment} for students. The home keeps a copy of the assignment. */
record StudentActions(CommandContext context) {
  /**
   * The work so far.
   *
   * @param unknown the points of programs that were not tested, and of answers that the teacher
   *     grades
   * @param owed the items in which points can still be earned
   */
  @ResultKind("assignment")
  record Standing(
      String assignment,
      String student,
      double points,
      double unknown,
      double of,
      double passMark,
      List<ItemGrade> items,
      List<String> owed) {}

  /** {@code assignment answer}. */
  @ResultKind("assignment-answer")
  record SavedAnswer(String question, String answer) {}

  /**
   * {@code assignment submit}.
   *
   * @param files all in it, with their sizes in bytes
   */
  @ResultKind("assignment-submission")
  record Packed(Path file, Map<String, Integer> files) {}

  private Path home() {
    return context.lab().home();
  }

  private Path copy() {
    return AssignmentFiles.copyIn(home());
  }

  private Assignment current() throws IOException {
    if (!Files.exists(copy()) || !Student.in(home()).isKnown()) {
      throw new UsageException(
          "no assignment has been started in this home",
          "assignment start FILE --student ID begins one; a teacher begins with assignment new NAME");
    }
    return AssignmentFiles.open(context, copy());
  }

  /** Without an id, it keeps that of the last assignment. */
  void start(String file, Optional<String> id) throws IOException, InterruptedException {
    Assignment assignment = AssignmentFiles.open(context, file);
    Student before = Student.in(home());
    Student student = id.map(Student::of).orElse(before);
    if (!student.isKnown()) {
      throw new UsageException(
          "your work needs your student id"
              + (assignment.idRule().isEmpty() ? "" : ": " + assignment.idRule()),
          "assignment start " + Style.sanitize(CommandLineParser.quoted(file)) + " --student ID");
    }
    requireNoLesson();
    LabHome.replace(copy(), AssignmentFiles.pack(assignment));
    student.saveIn(home());
    for (Lesson lesson : assignment.ownLessons()) {
      if (!lesson.isPuzzle()) {
        new AddedLessons(home()).keep(lesson);
      }
    }
    if (before.isKnown() && !before.equals(student)) {
      context.note("the work of " + before.id() + " does not count for " + student.id());
    }
    List<String> text =
        new ArrayList<>(MarkdownText.lines(assignment.introduction(), context.lab().columns()));
    text.add(
        Style.DIM.of(
            "Work counts from now on. In a lesson, your first answer counts; skip is not an answer."));
    text.add(
        Style.DIM.of("A hint costs nothing. A task whose solution you have seen earns no points."));
    show(assignment, Optional.empty(), text);
  }

  private void requireNoLesson() {
    if (context.isInLesson()) {
      throw new UsageException(
          "a lesson is being played", "lesson quit ends it, and keeps your place");
    }
  }

  /** Shows the points, and runs no program. */
  void status() throws IOException, InterruptedException {
    new StudentActions(context.inFront()).show(current(), Optional.empty(), List.of());
  }

  /** Tests the student's programs within the limits of grading, and shows the points. */
  void check(List<String> allowances) throws IOException, InterruptedException {
    Assignment assignment = current();
    GradingLimits limits = new GradingLimits(context, Duration.ofHours(1), allowances, List.of());
    leaveLesson();
    requireConsent(context.inFront(), assignment.items());
    StudentActions own = new StudentActions(context.inFront());
    own.show(assignment, Optional.of(limits), own.programFiles(assignment));
  }

  private List<String> programFiles(Assignment assignment) throws IOException {
    List<String> lines = new ArrayList<>();
    for (ProgramItem item : Iterables.filter(assignment.items(), ProgramItem.class)) {
      lines.addAll(item.describeFiles(context));
    }
    return lines;
  }

  /** The folder of an assignment may have come with programs that the student has never seen. */
  private static void requireConsent(CommandContext own, List<? extends Item> items)
      throws IOException, InterruptedException {
    List<NamedProgram> programs = new ArrayList<>();
    for (Item item : items) {
      programs.addAll(item.programs(own));
    }
    own.consent().require("the assignment", programs);
  }

  private List<ItemResult> results(
      Assignment assignment, SubmissionDraft draft, Optional<GradingLimits> limits)
      throws InterruptedException {
    boolean check = limits.isPresent();
    return new Grader(check ? context : context.silent(), SavedVerdicts.in(home(), !check), limits)
        .grade(List.of(draft.asHandIn()), _ -> assignment.items())
        .getFirst();
  }

  private static boolean isOwed(ItemResult result) {
    return result.part(Outcome.OWED) > 0;
  }

  private static boolean isUntested(ItemResult result) {
    return result.reasons().contains(Grader.NOT_RUN);
  }

  private void show(Assignment assignment, Optional<GradingLimits> limits, List<String> preface)
      throws IOException, InterruptedException {
    boolean open = hasUnsavedScreen();
    SubmissionDraft draft = SubmissionDraft.of(context, assignment.items(), assignment.cover());
    List<ItemResult> results =
        Streams.zip(
                assignment.items().stream(),
                results(assignment, draft, limits).stream(),
                (item, result) -> item.forStudent(result).withoutAnswers())
            .toList();
    String id = draft.student().id();
    StudentGrade grade =
        StudentGrade.of(
            assignment,
            Roster.Member.of(List.of(id), ""),
            "",
            Streams.zip(assignment.entries().stream(), results.stream(), ItemGrade::of).toList(),
            List.of(),
            StudentGrade.Lateness.NONE);
    List<String> owed =
        IntStream.range(0, results.size())
            .filter(i -> isOwed(results.get(i)))
            .mapToObj(i -> grade.items().get(i).item())
            .toList();
    List<String> text =
        new ArrayList<>(List.of(Style.STRONG.of(assignment.title()) + ", for " + id));
    text.addAll(preface);
    text.addAll(
        GradeTable.items(
            grade.items(),
            item ->
                Stream.concat(
                        item.reasons().stream(),
                        item.notes().stream().filter(_ -> limits.isPresent()))
                    .toList()));
    text.add(
        "so far %s of %s points%s; %s to pass"
            .formatted(
                Style.STRONG.of(Points.text(grade.points())),
                Points.text(assignment.points()),
                grade.unknown() > 0
                    ? ", and " + Points.text(grade.unknown()) + " not yet known"
                    : "",
                Points.text(assignment.passMark())));
    if (open) {
      text.add(Style.DIM.of("the screen that you are playing is not included yet"));
    }
    if (results.stream().anyMatch(StudentActions::isUntested)) {
      text.add(
          Style.NODE.of("assignment check") + " tests your programs as the teacher's lab will");
    }
    text.add(
        owed.isEmpty()
            ? "next: " + Style.NODE.of("assignment submit")
            : "next: "
                + Style.NODE.of("assignment open")
                + " begins "
                + owed.getFirst()
                + "; add a number for another item");
    context.result(
        new Standing(
            assignment.title(),
            id,
            grade.points(),
            grade.unknown(),
            assignment.points(),
            assignment.passMark(),
            grade.items(),
            owed),
        text);
  }

  /** A screen whose work is complete is saved here, so that its points show at once. */
  private boolean hasUnsavedScreen() {
    if (!(context.lab().extension().active().orElse(null) instanceof LessonSession session)) {
      return false;
    }
    LessonState state = session.state();
    boolean complete =
        switch (state.phase()) {
          case SCREEN_END, FINISHED -> true;
          case TASK_DONE ->
              session.steps().task(session.steps().get(state.place())).guidance().unaided();
          default -> false;
        };
    if (complete) {
      session.checks().save();
    }
    return !complete;
  }

  /** Ending a lesson saves its last screen. */
  private void leaveLesson() {
    if (context.isInLesson()) {
      context.propagateFailure(context.run("lesson quit"));
    }
  }

  /** Opens the named item, or else the first one that is owed. */
  void open(Optional<String> named) throws IOException, InterruptedException {
    Assignment assignment = current();
    Optional<Assignment.Entry> chosen = named.map(assignment::entry);
    leaveLesson();
    CommandContext own = context.inFront();
    if (chosen.isEmpty()) {
      List<ItemResult> results =
          results(
              assignment,
              SubmissionDraft.of(own, assignment.items(), assignment.cover()),
              Optional.empty());
      chosen =
          IntStream.range(0, results.size())
              .filter(i -> isOwed(results.get(i)))
              .mapToObj(assignment.entries()::get)
              .findFirst();
    }
    Assignment.Entry entry =
        chosen.orElseThrow(() ->
            new UsageException(
                "no item is owed",
                "assignment shows your points; assignment open 1 opens an item again"));
    MarkdownText.lines(entry.text(), context.lab().columns()).forEach(own::note);
    requireConsent(own, List.of(entry.item()));
    entry.item().open(own);
  }

  /** Saves the answer to a question about an experiment. */
  void answer(List<String> words) throws IOException {
    List<String> known = new ArrayList<>();
    for (ExperimentItem item : Iterables.filter(current().items(), ExperimentItem.class)) {
      for (ScreenPart.Question question : item.questions()) {
        known.add(question.id());
        if (words.size() > 1 && question.id().equalsIgnoreCase(words.getFirst())) {
          String stored =
              item.answer(home(), question, String.join(" ", words.subList(1, words.size())));
          context.result(
              new SavedAnswer(question.id(), stored),
              "saved for " + question.id() + ": " + Style.sanitize(stored));
          return;
        }
      }
    }
    throw known.isEmpty()
        ? new UsageException(
            "this assignment has no question about an experiment", "in a lesson, type answer")
        : new UsageException(
            "name a question, and then your answer", "the questions are " + English.and(known));
  }

  /** Writes the submission. It replaces an earlier one of the same student and assignment. */
  void submit(Optional<String> named, boolean force) throws IOException, InterruptedException {
    Assignment assignment = current();
    Student student = Student.in(home());
    String name = named.orElse(slug(assignment.title()) + "-" + slug(student.id()) + ".zip");
    if (!name.toLowerCase(Locale.ROOT).endsWith(".zip")) {
      throw new UsageException("name a file that ends in .zip", "assignment submit week1.zip");
    }
    LessonOutput output = new LessonOutput(context, force);
    String purpose = "assignment submit %s by %s".formatted(assignment.title(), student.id());
    OutputFile zip = output.file(name, output.kind(purpose));
    leaveLesson();
    StudentActions own = new StudentActions(context.inFront());
    own.show(assignment, Optional.empty(), List.of());
    SubmissionDraft draft =
        SubmissionDraft.of(own.context(), assignment.items(), assignment.cover());
    long bytes = zip.write(draft::writeTo);
    List<String> text =
        new ArrayList<>(List.of("wrote " + zip.path() + " (" + ByteSizes.of(bytes) + "), with:"));
    draft
        .sizes()
        .forEach((file, size) ->
            text.add(TextTable.row("%11s  %s", ByteSizes.of(size), Style.sanitize(file))));
    text.addAll(own.programFiles(assignment));
    text.add(
        Style.DIM.of(
            "The .rec files have your id, your answers and hints, and the events of your clusters."));
    text.add("Hand in this file; the lab sends nothing.");
    context.result(new Packed(zip.path(), Map.copyOf(draft.sizes())), text);
  }

  private static String slug(String text) {
    String words = text.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]+", " ").strip();
    return Ascii.truncate(words, 30, "").strip().replace(' ', '-');
  }
}
