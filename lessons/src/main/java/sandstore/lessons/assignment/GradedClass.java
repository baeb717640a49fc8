// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import java.util.List;
import java.util.Optional;
import sandstore.lessons.grade.ItemResult;

/**
 * The result of grading a class: each student's row, and what the teacher can decide.
 *
 * @param students in the order of the book
 */
record GradedClass(Gradebook book, List<GradedStudent> students, List<ReviewEntry> entries) {
  /**
   * A student's grade with the work behind it.
   *
   * @param results one for each item of the assignment
   * @param upload the submission that counts; empty if there is none
   * @param uploads all her files, also the damaged ones
   */
  record GradedStudent(
      Roster.Member who,
      StudentGrade grade,
      List<ItemResult> results,
      Optional<Upload> upload,
      List<Upload> uploads) {}
}
