/**
 * The topologies {@code basic}, {@code replicated} and {@code raft}. Each chooses how metadata
 * operations are ordered and stored. All other parts of a node are the same.
 *
 * <p>To add a topology, add one class here, and its name and node limits to the lab's {@code
 * ClusterSpec}.
 */
@NullMarked
package sandstore.node.topology;

import org.jspecify.annotations.NullMarked;
