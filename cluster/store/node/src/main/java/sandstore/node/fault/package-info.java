/**
 * The fault configuration that the lab sends to this node: link rules, message kinds to hold,
 * addresses of nodes, faults of the disk and the clock, and safety checks that are switched off.
 *
 * <p>The lab always sends the whole configuration, with a version. The node applies the newest one
 * at once to its transport, channels, disk, clock, journal and chunk store.
 */
@NullMarked
package sandstore.node.fault;

import org.jspecify.annotations.NullMarked;
