// SPDX-License-Identifier: Apache-2.0
/**
 * The sequence diagram: a lifeline for each node and for the client, and one row for each message
 * or note. The first view, the view {@code messages} and the web page show the same rows.
 *
 * <p>{@code SequenceLog} turns events into rows. {@code RowFolding} orders and joins them, and the
 * result is a {@code Sequence}. {@code SequenceDrawing} draws rows in a terminal, and {@code
 * SequenceSection} writes them for the page.
 *
 * <ul>
 *   <li>Each arrow is a message that a process has reported. Under load, processes report only some
 *       of their messages, so arrows can be missing.
 *   <li>Arrows are level. A message stands where it arrived, so it is always below its causes. One
 *       that has not arrived stands where it left, and a held one stands last.
 *   <li>Times are those of the reporting processes, because events of two nodes can reach the lab
 *       in either order.
 * </ul>
 */
@NullMarked
package sandstore.shell.view.sequence;

import org.jspecify.annotations.NullMarked;
