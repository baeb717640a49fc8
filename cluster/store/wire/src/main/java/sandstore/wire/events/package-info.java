/**
 * What nodes and the lab share about events: the reports of calls, sampling under load, and the
 * file in which a node keeps its latest events. The lab reads that file when the node is dead or
 * paused.
 */
@NullMarked
package sandstore.wire.events;

import org.jspecify.annotations.NullMarked;
