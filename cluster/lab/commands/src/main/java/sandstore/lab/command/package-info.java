/**
 * The commands of the prompt: one class for each, in a package for each group of {@code help}.
 *
 * <p>A command is a class with picocli's annotation {@code @Command}. {@link
 * java.util.ServiceLoader} finds it. Parser, {@code help} and completion read its annotations. The
 * command acts on the lab through {@link sandstore.lab.CommandContext}, and returns {@link
 * sandstore.lab.reply.Reply replies}. It never prints, so the prompt, scripts, live views and
 * programs can all use it.
 */
@NullMarked
package sandstore.lab.command;

import org.jspecify.annotations.NullMarked;
