/**
 * Stores chunks on this node's disk: write, verify, read, quarantine, delete.
 *
 * <p><b>Folders.</b> Each chunk is one file, named by its {@link sandstore.wire.chunk.ChunkKey}.
 * All chunks are in one folder, so one force makes the names of many chunks durable. The folder has
 * three subfolders: {@code tmp/} has chunks that are being written, and is cleared at every start.
 * {@code trash/} has chunks that no file needs, and deletes them after a grace period, or sooner if
 * they take too much space. {@code quarantine/} has damaged copies, which are kept until an intact
 * copy exists.
 *
 * <p><b>File format.</b> A file is a header, padded to whole pages, and the data. The header has
 * the chunk's id, its length, its CRC-32C, a CRC-32C for each block of 64 KiB, and a CRC-32C of the
 * header itself ({@link sandstore.node.chunk.ChunkHeader}). The store writes the header last, so an
 * incomplete file has no header. It renames the file to its final name after it has forced all
 * bytes. The id in the header detects a file under a wrong name.
 *
 * <p><b>Rules.</b>
 *
 * <ul>
 *   <li>The store acknowledges a chunk after it has forced first the bytes, then the name.
 *   <li>After a failed force, the store discards the chunk and accepts no more chunks, because the
 *       system may have dropped the written pages.
 *   <li>The store checks each block before it returns a byte of it. The exception is a caller that
 *       compares the checksums itself: then bytes go from the disk to the network without a copy in
 *       this process. If that caller finds damage, it reads again with checks.
 *   <li>A chunk with a wrong checksum goes to quarantine and is reported. This package does not
 *       delete it.
 * </ul>
 *
 * <p><b>Memory.</b> All calls share a few direct buffers of 1 MiB, whatever the size and number of
 * chunks. Only the first node of a chain keeps a large chunk in the page cache, and only for the
 * first 64 MiB of a file. Readers ask that node first. All other writes use direct I/O, if the file
 * system has it.
 */
@NullMarked
package sandstore.node.chunk;

import org.jspecify.annotations.NullMarked;
