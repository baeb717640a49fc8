/**
 * The syntax of typed lines: words, quotes, {@code ;}, {@code &} and comments.
 *
 * <p>{@link sandstore.lab.syntax.CommandLineParser} splits a line into {@link
 * sandstore.lab.syntax.Statement}s. It knows no command. The options of a command are read by
 * picocli afterwards.
 *
 * <p>A mistake in a line is a {@link sandstore.lab.syntax.UsageException}. It always means that
 * nothing was changed.
 */
@NullMarked
package sandstore.lab.syntax;

import org.jspecify.annotations.NullMarked;
