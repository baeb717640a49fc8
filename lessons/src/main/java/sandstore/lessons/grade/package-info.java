/**
 * Grades the work that learners submit.
 *
 * <p>A {@link sandstore.lessons.grade.Submission} is a zip file of passes, as {@link
 * sandstore.lessons.work} saves them. {@code EventReplay} runs the checks of the lesson again on
 * the recorded events. The results of the learner's lab do not count. Zip files are untrusted: they
 * are not unpacked to disk, and files that cannot be read are reported.
 *
 * <p>The lessons are the teacher's own, never those of the zip file. Both must have the same
 * edition, because other questions have other answers. A lesson that was only reworded lists its
 * earlier editions under {@code replaces}.
 */
@NullMarked
package sandstore.lessons.grade;

import org.jspecify.annotations.NullMarked;
