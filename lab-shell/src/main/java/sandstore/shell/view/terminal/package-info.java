/**
 * Shows views on a real terminal.
 *
 * <p>{@code Watch} runs one loop: wait for a key or the next frame, update the options, draw. A
 * {@code MomentSource} supplies the moments, from a lab or from a recording. JLine owns the
 * terminal, and {@code Keyboard} decodes its input. Lanterna writes the cells that changed. The
 * command line inside a view ({@code CommandBar}) is a second JLine reader on a terminal in memory.
 *
 * <p>The thread of that loop owns all state of the screen, so that state needs no locks. {@code
 * ViewSession} passes input to {@code ViewKeyboard} and {@code ViewMouse}, which change the {@code
 * ViewState}. In a lesson, {@code CardInput} moves through the cards, and {@code LessonFollower}
 * makes the picture follow them. Work that can take long has other threads: the line editor ({@code
 * EditorLoop}), typed commands ({@code LineWorker}), actions ({@code ActionRunner}) and the lesson
 * ({@code CardPoller}). They send a {@code ScreenMessage} to the {@code ScreenInbox}, and change
 * nothing themselves.
 *
 * <p>A key can kill a node, so {@code PictureKeys} keeps the letters of a typed word from acting.
 *
 * <p>Left out: the widgets of Lanterna, which are four times as slow.
 */
@NullMarked
package sandstore.shell.view.terminal;

import org.jspecify.annotations.NullMarked;
