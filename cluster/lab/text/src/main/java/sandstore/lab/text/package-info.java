/**
 * Reads text files in the forms in which editors save them.
 *
 * <p>The same lines can have different bytes: a byte-order mark, UTF-16, other line ends. {@link
 * sandstore.lab.text.TextFile} decodes all of these, so that no parser has to. It refuses files
 * that are not text, such as archives. It also refuses invalid UTF-8, because a guessed code page
 * would store wrong names. The error gives the line and a remedy.
 *
 * <p>The lab reads each file that a user may have written through this package: scripts, lessons,
 * schedules and histories. It reads its internal files directly.
 */
@NullMarked
package sandstore.lab.text;

import org.jspecify.annotations.NullMarked;
