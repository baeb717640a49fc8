/**
 * Reads lessons from Markdown files.
 *
 * <p>A file begins with its front matter: lines of {@code key: value} between {@code ---}. Each
 * heading of the second level begins a screen. The lab plays code blocks whose first word it knows
 * ({@code lab}, {@code try}, {@code predict} ..). Everything else is prose. A block has a few lines
 * with keywords ({@link sandstore.lessons.script.FenceBody}), so that each error has a file, a line
 * and a column.
 *
 * <p>Files are untrusted. Their length, width, and number of screens and blocks are limited.
 * Control characters are refused. The front matter is only a part of YAML, because YAML allows
 * small files that expand to huge data. Reading runs nothing. {@link
 * sandstore.lessons.script.Linter} checks the lesson as a whole: whether its commands exist, and
 * whether each task has a hint and a solution.
 */
@NullMarked
package sandstore.lessons.script;

import org.jspecify.annotations.NullMarked;
