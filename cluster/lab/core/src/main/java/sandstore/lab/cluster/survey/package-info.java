// SPDX-License-Identifier: Apache-2.0
/**
 * Reads what the store holds, for the views. Events alone are not enough: a restarted cluster has
 * files that no event mentions.
 *
 * <p>{@code ContentsSurvey} decides when to read. {@code SurveyResult} asks one node for the
 * metadata, and each node for its copies and its newest log entries. The differences from the
 * previous survey become one event. So attached terminals, the page and recordings get the contents
 * as they get everything else.
 */
@NullMarked
package sandstore.lab.cluster.survey;

import org.jspecify.annotations.NullMarked;
