/**
 * Commands on files in the store. They are the group <i>Files</i> of {@code help}.
 *
 * <p>{@code LocalSource} reads local files, pipes and standard input. Local files are written
 * through {@code OutputFile}, so they appear whole or not at all.
 */
@NullMarked
package sandstore.lab.command.file;

import org.jspecify.annotations.NullMarked;
