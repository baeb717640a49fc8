/**
 * What several groups of commands use: options of calls, quantities such as {@code 64KiB} and
 * {@code 3s}, checks of local files, and descriptions of files, nodes and operations.
 */
@NullMarked
package sandstore.lab.command.shared;

import org.jspecify.annotations.NullMarked;
