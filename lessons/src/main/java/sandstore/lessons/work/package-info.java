/**
 * Saves what a learner did in a lesson, so that a teacher's lab can grade it.
 *
 * <p>The checks of a screen give the same results for the same events. So it is enough to save the
 * events ({@link sandstore.lab.record}) and, between them, when the learner reached a task and how
 * the learner answered. {@code PassRecorder} writes the recordings into the lab's home, with the
 * student's id, the answers and the help as their notes. {@link sandstore.lessons.work.ScreenPass}
 * reads them again.
 *
 * <p>The first pass through a screen counts, because later the learner knows the answers. Another
 * pass replaces it only if it completed more. The files have checksums but no signature: they show
 * honest work, and cannot prove it.
 */
@NullMarked
package sandstore.lessons.work;

import org.jspecify.annotations.NullMarked;
