/**
 * Tracks the writes of a node that are not durable yet, and simulates a power loss.
 *
 * <p>A killed process loses no writes, because the operating system has them and writes them back
 * later. A machine that loses power loses what was not synced. To show the difference on one
 * machine, the node's disk layer records its unsynced changes in a ledger. The ledger is a
 * memory-mapped file, so it survives SIGKILL. For {@code powerloss node2}, the lab kills the node,
 * reads the ledger, and returns the folder to its durable state.
 *
 * <p><b>Names.</b> For each name with an unsynced change, {@link UnsyncedWrites} knows the durable
 * state: no file, or a file that a hard link keeps under {@code kept/}. So create, replace, rename
 * and delete are all undone in the same way, in any order. An fsync of a folder makes its names
 * durable.
 *
 * <p><b>Without hard links</b> (exFAT, FAT, some network shares), a small replaced file is kept as
 * a copy. The ledger counts a rename as durable at once if it changes a durable name or replaces a
 * large file. So {@code powerloss} undoes fewer renames there. The node itself needs no links. On
 * every file system it syncs the bytes, renames atomically, and then syncs the folder.
 *
 * <p><b>Bytes.</b> For each file with unsynced writes, the ledger has the synced length, and the
 * old bytes of each overwrite within that length.
 *
 * <p><b>Order.</b> A change is recorded before it happens. An fsync is recorded after it returns.
 * So after a kill at any point, all that is not recorded as durable is lost.
 *
 * <p><b>Left out.</b> Truncating a file and renaming a folder count as durable at once, which is
 * one possible outcome. The event ring and the files that the lab writes into the folder lose
 * nothing, because they belong to the lab. For all else the node must sync. Pillai et al., "All
 * File Systems Are Not Created Equal" (OSDI 2014), describe what file systems do and do not order.
 */
@NullMarked
package sandstore.wire.unsynced;

import org.jspecify.annotations.NullMarked;
