/**
 * Prints the replies of commands.
 *
 * <p>A command never prints. It sends {@link sandstore.lab.reply.Reply replies} to a {@link
 * sandstore.shell.reply.ReplyPrinter}. Two of them need no terminal: {@link
 * sandstore.shell.reply.PlainPrinter} writes sentences for people, and {@link
 * sandstore.shell.reply.JsonPrinter} writes lines of JSON for programs. Both write results to
 * standard output, and everything else to standard error, so that a pipe gets only results.
 *
 * <p>{@link sandstore.shell.reply.TransferRate} computes the speed of a transfer. The caller passes
 * the time, so that tests need no clock.
 */
@NullMarked
package sandstore.shell.reply;

import org.jspecify.annotations.NullMarked;
