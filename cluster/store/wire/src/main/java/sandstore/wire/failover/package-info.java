/**
 * Which node of the topology {@code replicated} becomes the primary. {@link
 * sandstore.wire.failover.FailoverPolicy} decides that from the {@link
 * sandstore.wire.failover.HeartbeatState} of each node. A node asks it about the peers that it
 * hears. The lab asks it about the nodes that a command would bring together, and so can announce a
 * loss before it happens.
 */
@NullMarked
package sandstore.wire.failover;

import org.jspecify.annotations.NullMarked;
