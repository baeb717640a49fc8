// SPDX-License-Identifier: Apache-2.0
/**
 * The lessons of a course, and a learner's progress in them: lists, recommendations, handouts and
 * packs. Nothing here plays a lesson.
 */
@NullMarked
package sandstore.lessons.catalog;

import org.jspecify.annotations.NullMarked;
