/**
 * The events of a node: numbered, stored in a ring file of fixed size, and sent to subscribers.
 *
 * <p>The other parts of the node only know the interface {@link
 * sandstore.node.observe.EventReporter}. An event is in the memory-mapped ring file before its
 * effect leaves the node. So the events of a killed node are complete: the pages belong to the
 * operating system, not to the process.
 *
 * <p>The node never waits for a subscriber. A subscriber that is too slow gets {@code EventsLost}
 * and a new {@code NodeState}. Under load, only some events about RPCs are reported, with a count
 * of the others, and only some placements have their reasons. Each change of the disk or the log
 * has its event.
 */
@NullMarked
package sandstore.node.observe;

import org.jspecify.annotations.NullMarked;
