/**
 * The file in which a node keeps its latest events. The lab reads it when the node is dead or
 * paused.
 */
@NullMarked
package sandstore.wire.events;

import org.jspecify.annotations.NullMarked;
