/**
 * The disk of a node: read and write at a position, force, rename, list, delete.
 *
 * <p>All files of a node go through {@link sandstore.node.disk.Disk}. It has four layers, from the
 * outside:
 *
 * <ul>
 *   <li>{@link sandstore.node.disk.NoFsyncDisk} can skip every force, to show what happens then.
 *   <li>{@link sandstore.node.disk.PowerLossDisk} records what is not durable, so that the lab can
 *       simulate a power loss.
 *   <li>{@link sandstore.node.disk.FaultyDisk} can be full, slow or broken. It is below the record,
 *       so that the record knows of each failed force.
 *   <li>{@link sandstore.node.disk.SystemDisk} is the operating system's disk.
 * </ul>
 *
 * <p>No other package of a node imports {@code FileChannel} or {@code Files}.
 *
 * <p><b>What a force means.</b> {@link sandstore.node.disk.DiskFile#force} makes a file's bytes
 * durable, not its name. A new or changed name is durable after {@link
 * sandstore.node.disk.Disk#forceFolder} on its folder. Do not repeat a failed force: the system may
 * have dropped the dirty pages, and report success the next time.
 *
 * <p><b>What a start can rely on.</b> After a failed force, the next process still reads the lost
 * pages from memory, until the power fails. It cannot know that a force has failed. So each part of
 * a node relies only on bytes whose force has succeeded, and writes the others again:
 *
 * <table>
 *   <caption>What a node does with its files when it starts</caption>
 *   <tr><th>file</th><th>at each start</th></tr>
 *   <tr><td>log</td><td>copies entries that the durable index does not cover to a new
 *       file</td></tr>
 *   <tr><td>durable index, term and vote, identity</td><td>writes them again, as new files</td></tr>
 *   <tr><td>snapshots, chunks, {@code standing}, {@code fence}</td><td>forces the folder; the bytes
 *       are durable, because the file got its name after their force</td></tr>
 *   <tr><td>an incomplete copy of a snapshot</td><td>deletes it</td></tr>
 * </table>
 *
 * <p>Names and lengths are different. They are in the journal of the file system, which writes them
 * with the next force, or fails permanently and makes the disk read-only.
 */
@NullMarked
package sandstore.node.disk;

import org.jspecify.annotations.NullMarked;
