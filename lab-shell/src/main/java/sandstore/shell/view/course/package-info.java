// SPDX-License-Identifier: Apache-2.0
/** Draws the course map in the terminal, and interprets its keys and clicks. */
@NullMarked
package sandstore.shell.view.course;

import org.jspecify.annotations.NullMarked;
