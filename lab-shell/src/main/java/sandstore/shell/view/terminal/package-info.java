/**
 * Shows views on a real terminal.
 *
 * <p>{@code Watch} runs one loop: wait for a key or the next frame, update the options, draw. A
 * {@code MomentSource} supplies the moments, from a lab or from a recording. JLine owns the
 * terminal and reads its keys. Lanterna writes the cells that changed. The command line inside a
 * view ({@code CommandBar}) is a second JLine reader on a terminal in memory.
 *
 * <p>{@code ViewSession} holds the state, and gives keys and clicks their meaning. {@code
 * ActionRunner} runs the commands of actions.
 *
 * <p>Left out: the widgets of Lanterna, which are four times as slow.
 */
@NullMarked
package sandstore.shell.view.terminal;

import org.jspecify.annotations.NullMarked;
