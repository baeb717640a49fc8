// SPDX-License-Identifier: Apache-2.0
/**
 * Asks a learner the missed predictions again, as cards, without a cluster and without a change of
 * any grade.
 */
@NullMarked
package sandstore.lessons.review;

import org.jspecify.annotations.NullMarked;
