/**
 * Commands that damage disks and clocks, or switch a safety setting off. They are the group
 * <i>Disks</i> of {@code help}.
 */
@NullMarked
package sandstore.lab.command.disk;

import org.jspecify.annotations.NullMarked;
