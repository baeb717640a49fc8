/**
 * The commands that show a view: {@code watch}, {@code describe}, {@code as}, {@code export}, and
 * {@code lab replay}. They are not with the other commands, because the lab does not know the
 * views.
 *
 * <p>A command runs in the lab's process, and the terminal may belong to another one. So {@code
 * watch} only replies with one frame as text; the prompt sees that reply and opens the live view.
 * {@code Export} writes frames as pictures and films.
 */
@NullMarked
package sandstore.shell.view.command;

import org.jspecify.annotations.NullMarked;
