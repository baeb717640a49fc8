// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import com.google.common.collect.Lists;
import com.google.common.collect.Multimaps;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Streams;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sandstore.lab.reply.Style;
import sandstore.lessons.grade.Grader;
import sandstore.lessons.grade.HandIn;
import sandstore.lessons.grade.Item;
import sandstore.lessons.grade.ItemResult;
import sandstore.lessons.grade.ItemResult.Outcome;
import sandstore.lessons.grade.SharedWork;
import sandstore.lessons.grade.Submission;
import sandstore.lessons.work.Student;
import sandstore.wire.text.English;

/** Grades the files of a class, and gives each student one row. */
final class ClassGrading {
  private static final String NOTHING = "nothing was handed in";

  private final Assignment assignment;
  private final Roster roster;
  private final DecisionFile decisions;
  private final Map<Upload, List<ItemResult>> results = new HashMap<>();
  private final List<ReviewEntry> entries = new ArrayList<>();
  private @Nullable Owners sorted;

  ClassGrading(Assignment assignment, Roster roster, DecisionFile decisions) {
    this.assignment = assignment;
    this.roster = roster;
    this.decisions = decisions;
  }

  /** Grades these files. Call it once. */
  GradedClass grade(List<HandIn> found, Grader grader) throws InterruptedException {
    Owners owners = new Owners(assignment, roster, decisions, Upload.of(found));
    List<StudentFiles> students = owners.students();
    List<Upload> uploads =
        students.stream().flatMap(files -> files.toGrade().stream()).distinct().toList();
    SetMultimap<Submission, Student> ids =
        Multimaps.newSetMultimap(new IdentityHashMap<>(), HashSet::new);
    for (StudentFiles files : students) {
      files
          .toGrade()
          .forEach(upload -> upload.submission().ifPresent(one -> ids.putAll(one, files.ids())));
    }
    Grader.Decided decided =
        (submission, item, program) ->
            DecidedItem.isDecided(
                item, program, decisions.of(Decision.Kind.POINTS, ids.get(submission)));
    Streams.forEachPair(
        uploads.stream(),
        grader
            .grade(Lists.transform(uploads, Upload::handIn), _ -> assignment.items(), decided)
            .stream(),
        results::put);
    sorted = owners;
    return rows(owners);
  }

  /** After {@link #grade}: the grades by only the results that students may see. */
  Gradebook forStudents() {
    results.replaceAll((_, all) ->
        Streams.zip(assignment.items().stream(), all.stream(), Item::forStudent).toList());
    return rows(Objects.requireNonNull(sorted)).book();
  }

  private GradedClass rows(Owners owners) {
    List<StudentFiles> students = owners.students();
    SharedWork shared =
        new SharedWork(
            students.stream().map(files -> files.who().label()).toList(),
            students.stream().map(this::workOf).toList());
    owners.entries().stream().filter(ReviewEntry::open).forEach(entries::add);
    List<GradedClass.GradedStudent> rows = new ArrayList<>();
    for (int i = 0; i < students.size(); i++) {
      List<String> copies = new ArrayList<>(shared.remarks(i, ItemResult.Fingerprint.RECORDING));
      copies.addAll(shared.remarks(i, ItemResult.Fingerprint.PROGRAM));
      rows.add(row(students.get(i), copies));
    }
    owners.entries().stream().filter(entry -> !entry.open()).forEach(entries::add);
    rows.sort(Comparator.comparing(row -> row.grade().who(), String.CASE_INSENSITIVE_ORDER));
    List<String> leftOut = new ArrayList<>(roster.leftOut());
    leftOut.addAll(owners.leftOut());
    decisions
        .unused()
        .forEach(line -> leftOut.add(line.place() + ": this class has nothing that it names"));
    return new GradedClass(
        new Gradebook(
            assignment.title(),
            assignment.points(),
            assignment.passMark(),
            rows.stream().map(GradedClass.GradedStudent::grade).toList(),
            assignment.deadline().map(deadline -> DueDate.text(deadline.due())).orElse(""),
            leftOut.stream().map(Style::sanitize).toList(),
            ClassMiss.in(assignment.items(), rows)),
        rows,
        List.copyOf(entries));
  }

  /** A file in doubt stands for a student only if she has no other. */
  private List<ItemResult> workOf(StudentFiles files) {
    return (files.own().isEmpty() ? files.toGrade() : files.own())
        .stream().flatMap(upload -> resultsOf(upload).stream()).toList();
  }

  private List<ItemResult> resultsOf(Upload upload) {
    return Objects.requireNonNull(results.get(upload));
  }

  private GradedClass.GradedStudent row(StudentFiles files, List<String> copies) {
    List<String> remarks = new ArrayList<>(files.remarks());
    remarks.addAll(files.doubts().values());
    GradedAttempt counted;
    if (files.own().isEmpty()) {
      counted = withoutSubmission(files, remarks);
    } else {
      GradedAttempt.Choice choice =
          GradedAttempt.choose(
              files.own().stream().map(upload -> attempt(files, upload)).toList(),
              assignment.attempts());
      counted = choice.attempt();
      choice.remark().ifPresent(remarks::add);
      counted.time().remark(assignment.deadline()).ifPresent(remarks::add);
      if (!roster.single() && !files.unusable().isEmpty()) {
        remarks.add("not graded: " + English.and(Lists.transform(files.unusable(), Upload::name)));
      }
    }
    remarks.addAll(copies);
    if (!files.who().id().isEmpty() && (files.doubts().isEmpty() || !files.own().isEmpty())) {
      addEntries(files.who(), counted);
    }
    return new GradedClass.GradedStudent(
        files.who(),
        counted.grade().withRemarks(remarks),
        counted.items().stream().map(DecidedItem::result).toList(),
        counted.upload(),
        Stream.concat(files.own().stream(), files.unusable().stream()).toList());
  }

  private void addEntries(Roster.Member who, GradedAttempt counted) {
    counted.items().forEach(item -> entries.addAll(item.entries(who)));
    long days = counted.grade().handedIn().daysLate();
    if (days > 0) {
      entries.add(
          new ReviewEntry(
              Decision.Kind.PENALTY,
              List.of(who.id()),
              "late penalty",
              "",
              List.of(who.id()),
              who.label(),
              counted.time().remark(assignment.deadline()).stream().toList(),
              Points.text(assignment.deadline().orElseThrow().penaltyFor(days)),
              assignment.points(),
              "",
              false));
    }
  }

  private GradedAttempt withoutSubmission(StudentFiles files, List<String> remarks) {
    ItemResult each;
    String file = "";
    if (!files.doubts().isEmpty()) {
      file = files.toGrade().getFirst().name();
      each = ItemResult.of(Outcome.UNKNOWN, "the teacher decides whether a file counts here");
    } else if (files.unusable().isEmpty()) {
      remarks.add(NOTHING);
      each = ItemResult.of(Outcome.MISSED, NOTHING);
    } else {
      // A damaged zip file says more than the receipt beside it.
      Upload main =
          Collections.min(files.unusable(), Comparator.comparing(one -> one.handIn().stray()));
      file = main.name();
      remarks.add("not graded: it " + main.handIn().problem());
      each = ItemResult.of(Outcome.MISSED, remarks.getLast());
    }
    return attempt(
        files,
        Optional.empty(),
        file,
        HandInTime.UNKNOWN,
        Collections.nCopies(assignment.entries().size(), each));
  }

  private GradedAttempt attempt(StudentFiles files, Upload upload) {
    ZoneId zone =
        assignment.deadline().map(one -> one.due().getZone()).orElseGet(ZoneId::systemDefault);
    Roster.Member who = files.who();
    HandInTime time =
        HandInTime.of(upload, roster.timeOf(who, zone).filter(_ -> who.fits(upload)), zone);
    return attempt(files, Optional.of(upload), upload.name(), time, resultsOf(upload));
  }

  private GradedAttempt attempt(
      StudentFiles files,
      Optional<Upload> upload,
      String file,
      HandInTime time,
      List<ItemResult> computed) {
    List<DecisionFile.Line> own = decisions.of(Decision.Kind.POINTS, files.ids());
    List<DecidedItem> items =
        Streams.zip(
                assignment.entries().stream(),
                computed.stream(),
                (entry, result) -> new DecidedItem(entry, result, own, decisions))
            .toList();
    StudentGrade grade =
        StudentGrade.of(
            assignment,
            files.who(),
            file,
            items.stream().map(DecidedItem::grade).toList(),
            List.of(),
            upload.isEmpty() ? StudentGrade.Lateness.NONE : lateness(files, time));
    return new GradedAttempt(upload, time, items, grade);
  }

  private StudentGrade.Lateness lateness(StudentFiles files, HandInTime time) {
    long days = assignment.deadline().map(time::daysLate).orElse(0L);
    List<DecisionFile.Line> lines = decisions.of(Decision.Kind.PENALTY, files.ids());
    lines.forEach(decisions::use);
    Optional<Decision> decided =
        Streams.findLast(lines.stream()).map(DecisionFile.Line::decision).filter(_ -> days > 0);
    return new StudentGrade.Lateness(
        time.time().map(DateTimeFormatter.ISO_OFFSET_DATE_TIME::format).orElse(""),
        time.source(),
        time.text(),
        days,
        decided
            .map(Decision::points)
            .orElse(assignment.deadline().map(deadline -> deadline.penaltyFor(days)).orElse(0.0)),
        decided.map(Decision::comment).orElse(""));
  }
}
