/**
 * A cluster that is up, and everything that can be done to it. {@link
 * sandstore.lab.cluster.Cluster} is the entry. It owns the nodes, the event feed and the fault
 * configuration, and delegates to the subpackages. No subpackage depends on it.
 *
 * <p>Most methods return when the view shows the effect. They never trust that a signal or a
 * request was enough.
 */
@NullMarked
package sandstore.lab.cluster;

import org.jspecify.annotations.NullMarked;
