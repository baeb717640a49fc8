// SPDX-License-Identifier: Apache-2.0
package sandstore.node.leaderless;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import sandstore.node.disk.Disk;
import sandstore.node.disk.DiskFile;
import sandstore.node.journal.QuarantinedException;

/**
 * Records how far a node's {@link VersionFile} has grown. The mark is outside the node's folder, so
 * it shows when that folder was replaced by an older copy. Such a copy lacks acknowledged writes,
 * and can have values whose tombstones are purged.
 *
 * <p>The mark follows each fsync of the versions, and is not forced itself. So it can be too low
 * after the machine has lost power, but never too high.
 */
public final class HighWaterMark implements Closeable {
  /** The {@link QuarantinedException#what} of a node whose folder is behind its mark. */
  public static final String OLDER_COPY = "copy";

  /**
   * The end of a file of versions.
   *
   * @param generation of the node, when it wrote the last record
   */
  record Position(long generation, long records) {
    boolean isBefore(Position other) {
      return generation == other.generation
          ? records < other.records
          : generation < other.generation;
    }
  }

  private static final int BYTES = 2 * Long.BYTES;

  private final DiskFile file;
  private final BooleanSupplier durable;

  /**
   * Opens or creates the mark.
   *
   * @param disk without injected faults, because the mark is not on the node's own disk
   * @param durable whether each fsync of this process has reached the disk
   */
  public HighWaterMark(Disk disk, Path path, BooleanSupplier durable) throws IOException {
    disk.makeFolders(path.resolveSibling(""));
    this.durable = durable;
    file = disk.open(path, Disk.Mode.CREATE_OR_WRITE);
  }

  /** Deletes the mark of an earlier cluster, or of a wiped folder. */
  void clear() throws IOException {
    file.truncate(0);
  }

  /** Throws a {@link QuarantinedException} if the node's file has been longer than it is now. */
  void requireReached(Position found) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(BYTES);
    if (file.readFully(bytes, 0)
        && found.isBefore(new Position(bytes.getLong(0), bytes.getLong(Long.BYTES)))) {
      throw new QuarantinedException(
          OLDER_COPY, "its folder lacks writes that it had stored, like a copy from a backup");
    }
  }

  void advance(Position reached) throws IOException {
    if (durable.getAsBoolean()) {
      ByteBuffer bytes = ByteBuffer.allocate(BYTES);
      file.writeFully(bytes.putLong(reached.generation()).putLong(reached.records()).flip(), 0);
    }
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
