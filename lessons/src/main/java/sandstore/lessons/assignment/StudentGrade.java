// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import java.util.List;
import sandstore.lab.reply.Style;

/**
 * The grade of one student.
 *
 * @param student the id; empty if it is not known
 * @param name from the roster; may be empty
 * @param file the part of the graded submission's path that tells it from the others; empty if
 *     there is none
 * @param points those of the items, less the penalty
 * @param unknown the points that the lab cannot decide. They are not in {@code points}
 * @param result {@code passed}, {@code failed}, or {@code undecided} if the unknown points decide
 * @param remarks for the teacher; they can name other students
 */
record StudentGrade(
    String student,
    String name,
    String file,
    double points,
    double unknown,
    String result,
    List<ItemGrade> items,
    List<String> remarks,
    Lateness handedIn) {
  static final String PASSED = "passed";
  static final String FAILED = "failed";
  static final String UNDECIDED = "undecided";

  /**
   * When the work came, and what that has cost.
   *
   * @param time as in ISO 8601; empty if it is not known
   * @param source of the time
   * @param text the same for reading; empty if there is no submission
   * @param penalty in points
   * @param comment the teacher's, if she has set the penalty; may be empty
   */
  record Lateness(
      String time, String source, String text, long daysLate, double penalty, String comment) {
    static final Lateness NONE = new Lateness("", "", "", 0, 0, "");
  }

  static StudentGrade of(
      Assignment assignment,
      Roster.Member who,
      String file,
      List<ItemGrade> items,
      List<String> remarks,
      Lateness handedIn) {
    double net = items.stream().mapToDouble(ItemGrade::points).sum() - handedIn.penalty();
    double points = Points.round(Math.max(0, net));
    double most =
        Points.round(Math.max(0, net + items.stream().mapToDouble(ItemGrade::unknown).sum()));
    double mark = assignment.passMark();
    return new StudentGrade(
        Style.sanitize(who.id()),
        Style.sanitize(who.name()),
        file,
        points,
        Points.round(most - points),
        points >= mark ? PASSED : most >= mark ? UNDECIDED : FAILED,
        items,
        remarks.stream().map(Style::sanitize).toList(),
        handedIn);
  }

  StudentGrade withRemarks(List<String> all) {
    List<String> plain = all.stream().map(Style::sanitize).toList();
    return new StudentGrade(student, name, file, points, unknown, result, items, plain, handedIn);
  }

  /** The id, or else the file. */
  String who() {
    return student.isEmpty() ? file : student;
  }

  String shown() {
    return Points.shown(points, unknown);
  }
}
