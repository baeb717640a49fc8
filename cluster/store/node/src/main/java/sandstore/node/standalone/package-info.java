/**
 * A node that runs without a lab. {@link sandstore.node.standalone.StandaloneNode} does what the
 * lab does for its own nodes: it keeps addresses, the format and the repair settings, and it lets
 * an empty folder become a member. Each second it asks all peers with {@code Hello}; no fault
 * applies to these calls.
 */
@NullMarked
package sandstore.node.standalone;

import org.jspecify.annotations.NullMarked;
