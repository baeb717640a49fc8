// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Streams;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import sandstore.lab.reply.ResultKind;
import sandstore.lessons.grade.Grader;
import sandstore.lessons.grade.HandIn;
import sandstore.lessons.grade.ItemResult;
import sandstore.lessons.grade.ItemResult.Outcome;
import sandstore.lessons.grade.SharedWork;
import sandstore.lessons.grade.Submission;
import sandstore.lessons.work.Student;

/**
 * The grades of a class: one for each file that was handed in, and one for each student of the
 * roster who has none.
 *
 * @param points of the whole assignment
 */
@ResultKind("assignment-grades")
record Gradebook(String assignment, double points, double passMark, List<StudentGrade> students) {
  private static final String NOTHING = "nothing was handed in";

  /** One file with the student who has handed it in. */
  private record Owned(HandIn handIn, String file, Roster.Member who, boolean listed) {}

  static Gradebook of(Assignment assignment, Roster roster, List<HandIn> found, Grader grader)
      throws InterruptedException {
    List<HandIn> handIns = roster.single() ? withoutOtherFiles(found) : found;
    List<Owned> owned =
        Streams.zip(
                handIns.stream(),
                HandIn.names(handIns).stream(),
                (one, file) -> owned(one, file, roster))
            .toList();
    List<List<ItemResult>> results =
        grader.grade(owned.stream().map(Owned::handIn).toList(), _ -> assignment.items());
    SharedWork shared =
        new SharedWork(
            owned.stream()
                .map(one -> one.who().id().isEmpty() ? one.file() : one.who().id())
                .toList(),
            results.stream()
                .map(own -> own.stream().filter(r -> r.part(Outcome.EARNED) > 0).toList())
                .toList());
    Multiset<Roster.Member> counts =
        owned.stream().map(Owned::who).collect(ImmutableMultiset.toImmutableMultiset());
    List<StudentGrade> rows = new ArrayList<>();
    for (int i = 0; i < owned.size(); i++) {
      Owned one = owned.get(i);
      List<String> remarks = remarks(one, roster, counts.count(one.who()));
      remarks.addAll(shared.remarks(i, ItemResult.Fingerprint.RECORDING));
      remarks.addAll(shared.remarks(i, ItemResult.Fingerprint.PROGRAM));
      List<ItemResult> own =
          results.get(i).isEmpty()
              ? none(assignment, "not graded: it " + one.handIn().problem())
              : results.get(i);
      rows.add(StudentGrade.of(assignment, one.who(), one.file(), own, remarks));
    }
    for (Roster.Member member : roster.members()) {
      if (!counts.contains(member)) {
        rows.add(
            StudentGrade.of(assignment, member, "", none(assignment, NOTHING), List.of(NOTHING)));
      }
    }
    rows.sort(Comparator.comparing(StudentGrade::who, String.CASE_INSENSITIVE_ORDER));
    return new Gradebook(assignment.title(), assignment.points(), assignment.passMark(), rows);
  }

  /** An autograder gets a student's whole folder. */
  private static List<HandIn> withoutOtherFiles(List<HandIn> found) {
    List<HandIn> real = found.stream().filter(one -> one.submission().isPresent()).toList();
    return real.isEmpty() ? found.stream().limit(1).toList() : real;
  }

  private static Owned owned(HandIn handIn, String file, Roster roster) {
    Student claimed = handIn.submission().map(Submission::student).orElse(Student.NONE);
    Optional<Roster.Member> member = roster.owner(file, claimed);
    Roster.Member who = member.orElse(Roster.Member.of(List.of(claimed.id()), ""));
    HandIn checked = handIn;
    if (handIn.submission().isPresent() && !claimed.isKnown()) {
      checked = handIn.refused("has no student id: assignment start sets it, before the work");
    } else if (claimed.isKnown()
        && !who.ids().contains(claimed)
        && (roster.single() || roster.withId(claimed).isPresent())) {
      checked = handIn.refused("is the work of " + claimed.id() + ", not of " + who.id());
    }
    return new Owned(checked, file, who, member.isPresent());
  }

  private static List<String> remarks(Owned one, Roster roster, int submissions) {
    List<String> remarks = new ArrayList<>();
    Optional<Student> claimed = one.handIn().submission().map(Submission::student);
    if (claimed.isEmpty()) {
      remarks.add("not graded: it " + one.handIn().problem());
    } else if (!one.listed() && !roster.members().isEmpty()) {
      remarks.add("this id is not on the roster");
    } else if (!one.who().ids().contains(claimed.get())) {
      remarks.add("the work has the id " + claimed.get().id() + ", which is not on the roster");
    }
    if (submissions > 1 && !one.who().id().isEmpty()) {
      remarks.add(submissions + " files have this student");
    }
    return remarks;
  }

  private static List<ItemResult> none(Assignment assignment, String reason) {
    return Collections.nCopies(assignment.entries().size(), ItemResult.of(Outcome.MISSED, reason));
  }

  long count(String result) {
    return students.stream().filter(student -> student.result().equals(result)).count();
  }

  /** For a service, which takes one grade: a student may have uploaded an older file too. */
  StudentGrade best() {
    return Collections.max(students, Comparator.comparingDouble(StudentGrade::points));
  }
}
