// SPDX-License-Identifier: Apache-2.0
/**
 * {@code lesson test}: a simulated learner takes a lesson on a real cluster, through the same
 * commands as a person. It types the solutions, a wrong path, or a wrong move and then the hints.
 */
@NullMarked
package sandstore.lessons.engine.trial;

import org.jspecify.annotations.NullMarked;
