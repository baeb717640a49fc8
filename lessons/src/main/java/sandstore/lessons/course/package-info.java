// SPDX-License-Identifier: Apache-2.0
/**
 * The course map: all lessons, puzzles and exercises with the learner's progress, as one value that
 * the terminal and the page draw.
 */
@NullMarked
package sandstore.lessons.course;

import org.jspecify.annotations.NullMarked;
