/**
 * What a command returns while it runs, and at its end.
 *
 * <p>A command writes {@link sandstore.lab.reply.Reply replies}: results with named fields, notes
 * and progress. It ends with one {@link sandstore.lab.reply.CommandResult}, whose status is the
 * exit status of a script. The shell decides how replies look; {@code --json} prints the same
 * fields.
 */
@NullMarked
package sandstore.lab.reply;

import org.jspecify.annotations.NullMarked;
