// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import java.util.List;
import sandstore.lab.reply.ResultKind;

/**
 * The grades of a class: one for each student.
 *
 * @param points of the whole assignment
 * @param due with its time zone; empty if there is no deadline
 * @param leftOut the files, rows of the roster and decisions that have no effect, each with its
 *     reason
 * @param missed what the class has missed, the worst first
 */
@ResultKind("assignment-grades")
record Gradebook(
    String assignment,
    double points,
    double passMark,
    List<StudentGrade> students,
    String due,
    List<String> leftOut,
    List<ClassMiss> missed) {

  long count(String result) {
    return students.stream().filter(student -> student.result().equals(result)).count();
  }
}
