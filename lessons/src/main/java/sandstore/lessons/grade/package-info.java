/**
 * Grades the work that learners submit.
 *
 * <p>An {@link sandstore.lessons.grade.Item} adds a student's work to a {@link
 * sandstore.lessons.grade.Submission}, and reads it again. The {@link
 * sandstore.lessons.grade.Grader} gives one result for each item of each submission. An assignment
 * lists its items; {@code lesson grade} takes those that a submission has, and {@code exercise
 * grade} takes one.
 *
 * <p>A lesson's work is its passes, as {@link sandstore.lessons.work} saves them. {@code
 * EventReplay} runs the checks of the lesson again on the recorded events. The results of the
 * learner's lab do not count. Zip files are untrusted: they are not unpacked to disk, and files
 * that cannot be read are reported.
 *
 * <p>The lessons are the teacher's own, never those of the zip file. Both must have the same
 * edition, because other questions have other answers. A lesson that was only reworded lists its
 * earlier editions under {@code replaces}.
 */
@NullMarked
package sandstore.lessons.grade;

import org.jspecify.annotations.NullMarked;
