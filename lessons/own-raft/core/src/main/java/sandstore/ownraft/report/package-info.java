// SPDX-License-Identifier: Apache-2.0
/**
 * Describes the steps of a learner's Raft, as sentences and as the events that the live views draw.
 *
 * <p>The paper's rules only explain a failure here. They never decide whether a program passes.
 */
@NullMarked
package sandstore.ownraft.report;

import org.jspecify.annotations.NullMarked;
