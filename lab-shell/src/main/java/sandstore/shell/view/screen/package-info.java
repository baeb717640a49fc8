/**
 * The screen around a view, and the keys that all views share.
 *
 * <p>{@code Frame} draws the status bar, one view, and the line of keys ({@code KeyLine}). {@code
 * ViewHelp} draws the legend over them. {@code KeyActions} turns a key into new options.
 *
 * <p>In a lesson, {@code CardScreen} puts one card ({@code CardBox}) and the replies ({@code
 * ReplyArea}) below the view. {@code CardLayout} divides the rows.
 *
 * <p>None of it needs a terminal, so tests compare whole screens as text.
 */
@NullMarked
package sandstore.shell.view.screen;

import org.jspecify.annotations.NullMarked;
