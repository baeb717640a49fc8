// SPDX-License-Identifier: Apache-2.0

/**
 * Homework that grades itself.
 *
 * <p>{@code AssignmentReader} reads a teacher's Markdown file into an {@code Assignment}: items of
 * {@link sandstore.lessons.grade} with points. A student's lab keeps a copy of it, and shows her
 * points with the grader that the teacher uses. {@code Owners} says whose work each submission is,
 * and {@code ClassGrading} gives each student one row, with the teacher's {@code DecisionFile}.
 * {@code GradeFormat} writes the result. {@code Autograder} packs all that for a service.
 */
@NullMarked
package sandstore.lessons.assignment;

import org.jspecify.annotations.NullMarked;
