// SPDX-License-Identifier: Apache-2.0
/**
 * What a key or a click can do to the cluster. The terminal and the web page both show these lists,
 * so they offer the same.
 *
 * <p>Each action is an ordinary command line, so rights, lessons and recordings treat it like a
 * typed command. The lists are pure functions of what the lab has observed. Nothing here draws, and
 * nothing runs a command.
 */
@NullMarked
package sandstore.shell.view.action;

import org.jspecify.annotations.NullMarked;
