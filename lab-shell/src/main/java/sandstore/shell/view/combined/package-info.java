// SPDX-License-Identifier: Apache-2.0
/**
 * The first view: nodes, messages, logs and chunks in one picture that the user can touch.
 *
 * <p>Each node has one column ({@code NodeColumns}). Its box is at the top; its messages, log
 * entries and chunks are below. So a row compares all nodes, each row has room for a name, and a
 * partition is one wall through everything. A ring was left out, because a terminal cannot draw
 * clean slanted lines.
 *
 * <p>{@code PictureContent} is what one moment has to show. {@code SelectionKeys} moves the
 * selection. {@code OfferedActions} finds the actions on it. {@code MessagePane} draws the sequence
 * diagram. Nothing here runs a command: the terminal does that.
 *
 * <p>Beside a card, {@code RowSections} shows the panes that the card asks for, {@code PaneHeights}
 * divides the rows, and {@code CardMarks} marks its objects. While the card asks a question, the
 * picture shows the state, but draws no conclusions from it. {@code SketchPicture} draws the
 * situation of a quiz in place of the cluster.
 */
@NullMarked
package sandstore.shell.view.combined;

import org.jspecify.annotations.NullMarked;
