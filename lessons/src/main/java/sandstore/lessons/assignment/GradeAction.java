// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import sandstore.lab.CommandContext;
import sandstore.lab.ExpectationFailedException;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.command.LessonOutput;
import sandstore.lessons.command.SubmissionActions;
import sandstore.lessons.grade.Grader;
import sandstore.lessons.grade.GradingLimits;
import sandstore.lessons.grade.HandIn;
import sandstore.lessons.grade.SavedVerdicts;
import sandstore.lessons.grade.SubmissionFinder;
import sandstore.wire.text.English;

/**
 * The action {@code assignment grade}.
 *
 * @param students the ids of {@code --student}
 */
record GradeAction(LessonOutput output, GradingOptions options, List<String> students) {
  private CommandContext context() {
    return output.context();
  }

  void grade(String file, List<String> work) throws IOException, InterruptedException {
    CommandContext context = context();
    Assignment written = AssignmentFiles.open(context, file);
    Assignment assignment =
        options.passMark == null
            ? written
            : written.withPassMark(Points.passMark(options.passMark, written.points()));
    RosterFile listed = roster();
    Roster roster = listed.roster();
    Path decisionFile = decisionFile(file);
    DecisionFile decisions = DecisionFile.read(decisionFile);
    List<Path> classFiles = new ArrayList<>(SubmissionActions.paths(context, work));
    GradeOutputs outputs = GradeOutputs.of(output, options, assignment, listed, classFiles);
    classFiles.addAll(outputs.paths());
    classFiles.add(decisionFile);
    GradingLimits limits =
        new GradingLimits(context, options.timeLimit, options.allowances, classFiles);
    if (assignment.runsPrograms()) {
      context.requireRightToRunPrograms();
      GradingLimits.requireConsent(context, options.runPrograms, work);
    }
    outputs.announceRefusals(output);
    ClassGrading grading = new ClassGrading(assignment, roster, decisions);
    GradedClass graded;
    try (SubmissionFinder finder = new SubmissionFinder()) {
      List<HandIn> found = SubmissionActions.find(finder, context, work);
      if (options.service().isPresent() && !roster.single() && found.size() > 1) {
        throw new UsageException(
            "a service takes the grade of one student", "name one submission, or add --student");
      }
      SavedVerdicts saved = SavedVerdicts.in(context.lab().home(), !options.again);
      graded = grading.grade(found, new Grader(context, saved, Optional.of(limits)));
    }
    keepForReview(graded, decisionFile);
    Gradebook book = graded.book();
    List<String> text = GradeTable.lines(book, context.lab().columns());
    listed.summary().ifPresent(line -> text.add("read " + line));
    if (decisions.size() > 0) {
      text.add(
          "read %s from %s"
              .formatted(
                  English.count(decisions.size(), "decision"),
                  Style.sanitize(decisionFile.toString())));
    }
    boolean hides = options.service().isPresent() && !options.reveal;
    ServiceResults service = new ServiceResults(book, hides ? grading.forStudents() : book, hides);
    text.addAll(outputs.write(graded, service));
    long open = graded.entries().stream().filter(entry -> entry.waits(decisions)).count();
    if (open > 0) {
      text.add(
          Style.NODE.of("assignment review")
              + " shows "
              + English.count(open, "entry that waits", "entries that wait")
              + " for your decision");
    }
    context.result(book, text);
    requirePassed(book);
  }

  /** The decisions about {@code week1.md} and about its pack are in {@code week1.decisions}. */
  private Path decisionFile(String assignment) {
    String beside = assignment.replaceFirst("(?i)\\.(md|zip)$", "") + DecisionFile.ENDING;
    return context().local(Objects.requireNonNullElse(options.decisions, beside)).toAbsolutePath();
  }

  private void keepForReview(GradedClass graded, Path decisionFile) throws IOException {
    Map<String, String> ids = new HashMap<>();
    for (GradedClass.GradedStudent student : graded.students()) {
      student.who().ids().forEach(id -> ids.put(id.id(), student.who().id()));
    }
    ids.remove("");
    String command = "assignment " + String.join(" ", context().typed());
    new LastGrading(
            graded.book().assignment(), decisionFile.toString(), command, ids, graded.entries())
        .save(context().lab().home(), LastGrading.Kept.GRADED);
  }

  private RosterFile roster() throws IOException {
    if (options.roster != null && !students.isEmpty()) {
      throw new UsageException("give either --roster or --student");
    }
    if (options.roster == null && !options.idColumns.isEmpty()) {
      throw new UsageException("--id-column needs --roster");
    }
    return options.roster != null
        ? RosterFile.read(context().local(options.roster), options.idColumns)
        : RosterFile.of(students.isEmpty() ? Roster.NONE : Roster.ofOne(students));
  }

  private void requirePassed(Gradebook book) {
    long failed = book.count(StudentGrade.FAILED);
    long undecided = book.count(StudentGrade.UNDECIDED);
    String all = " of " + book.students().size();
    if (failed > 0) {
      throw new ExpectationFailedException("below the pass mark: " + failed + all);
    }
    if (undecided > 0) {
      context()
          .propagateFailure(
              new CommandResult(
                  3,
                  undecided
                      + all
                      + " may reach the pass mark, by points that the lab cannot decide",
                  ""));
    }
  }
}
