/**
 * Commands that only show something. They are the group <i>Looking</i> of {@code help}; the live
 * views are in the shell.
 */
@NullMarked
package sandstore.lab.command.observe;

import org.jspecify.annotations.NullMarked;
