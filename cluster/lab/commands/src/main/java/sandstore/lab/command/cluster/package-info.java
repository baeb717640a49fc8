/**
 * Commands that start, stop and describe a cluster as a whole. They are the group <i>Cluster</i> of
 * {@code help}.
 */
@NullMarked
package sandstore.lab.command.cluster;

import org.jspecify.annotations.NullMarked;
