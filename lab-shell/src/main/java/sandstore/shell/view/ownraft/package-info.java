// SPDX-License-Identifier: Apache-2.0
/**
 * Shows the runs of the Raft exercise in the live views: the walk through a failure, and the board
 * of a puzzle.
 */
@NullMarked
package sandstore.shell.view.ownraft;

import org.jspecify.annotations.NullMarked;
