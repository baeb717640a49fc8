/**
 * The screen around a view, and the keys that all views share.
 *
 * <p>{@code Frame} draws the status bar, one view, and the line of keys. {@code SplitScreen} puts a
 * lesson ({@code LessonPane}) beside or below the view; a small screen shows one of the two. {@code
 * ViewHelp} draws the legend over them. {@code KeyActions} turns a key into new options.
 *
 * <p>All of it is pure and needs no terminal, so tests compare whole screens as text.
 */
@NullMarked
package sandstore.shell.view.screen;

import org.jspecify.annotations.NullMarked;
