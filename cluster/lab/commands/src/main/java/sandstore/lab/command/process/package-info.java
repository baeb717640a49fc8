/**
 * Commands that act on node processes: kill, pause, start, elect. They are the group
 * <i>Processes</i> of {@code help}. {@code NodeTargets} reads the nodes that the user names.
 */
@NullMarked
package sandstore.lab.command.process;

import org.jspecify.annotations.NullMarked;
