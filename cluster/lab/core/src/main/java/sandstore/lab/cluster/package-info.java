/**
 * A cluster that is up, and everything that can be done to it.
 *
 * <p>{@link sandstore.lab.cluster.Cluster} is the entry. It owns the node processes, the event feed
 * and the fault configuration, and gives each kind of work to a class of its own: {@code
 * ClusterStartup} starts nodes, {@code ProcessControl} kills and pauses them, {@code DiskCommands}
 * damages disks, {@code MembershipChanges} adds and removes nodes, {@code HeldMessages} releases
 * messages.
 *
 * <p>Most methods return when the view shows the effect. They never trust that a signal or a
 * request was enough.
 *
 * <p>{@code StoredCluster} reads and writes the file that describes the cluster. No part depends on
 * {@code Cluster}.
 */
@NullMarked
package sandstore.lab.cluster;

import org.jspecify.annotations.NullMarked;
