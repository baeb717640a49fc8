/**
 * Stores the events of a cluster in a file, in the lab's order, for replay without a cluster.
 *
 * <p>A recording has a header with the format version, a snapshot of the initial view, one
 * checksummed frame for each event, and an end with their number. A truncated, changed or foreign
 * file is refused with the reason. No part of it is shown, because a user could take the part for
 * the whole.
 *
 * <p>Replay uses the same fold as the lab. It keeps the file's bytes, the offset of each event, and
 * the view after every thousandth event. So an event costs a few hundred bytes, and seeking is
 * fast.
 */
@NullMarked
package sandstore.lab.record;

import org.jspecify.annotations.NullMarked;
