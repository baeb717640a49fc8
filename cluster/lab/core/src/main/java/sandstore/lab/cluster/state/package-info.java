/** What a home stores about its cluster: the topology, the sites and the list of nodes. */
@NullMarked
package sandstore.lab.cluster.state;

import org.jspecify.annotations.NullMarked;
