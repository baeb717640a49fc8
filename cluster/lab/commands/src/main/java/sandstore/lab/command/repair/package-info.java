/**
 * Commands that verify, copy, move and delete chunks at once. They are the group <i>Copies</i> of
 * {@code help}.
 */
@NullMarked
package sandstore.lab.command.repair;

import org.jspecify.annotations.NullMarked;
