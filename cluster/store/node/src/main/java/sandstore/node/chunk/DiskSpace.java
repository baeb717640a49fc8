package sandstore.node.chunk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import sandstore.node.disk.Disk;
import sandstore.proto.Failure;
import sandstore.wire.DefiniteFailure;

/** Reserves disk space for chunks that are being written. */
final class DiskSpace {
  /** Chunks leave this much free, so that the log can always grow. */
  static final long WATERMARK_BYTES = 64L << 20;

  private static final long MIB = 1L << 20;

  private final Disk disk;
  private final Path folder;
  private long reserved;

  DiskSpace(Disk disk, Path folder) {
    this.disk = disk;
    this.folder = folder;
  }

  /**
   * @throws DefiniteFailure {@code NO_SPACE}
   */
  synchronized void reserve(long bytes) throws IOException {
    if (bytes > left()) {
      throw new DefiniteFailure(
          Failure.Code.NO_SPACE,
          String.format(
              Locale.ROOT,
              "this node's disk has no room for %d bytes: %.1f MiB are free, and %d MiB are reserved"
                  + " for logs",
              bytes,
              (disk.usableBytes(folder) - reserved) / (double) MIB,
              WATERMARK_BYTES / MIB));
    }
    reserved += bytes;
  }

  /** Bytes that can still be reserved. */
  synchronized long left() throws IOException {
    return Math.max(0, disk.usableBytes(folder) - reserved - WATERMARK_BYTES);
  }

  /** Ends a reservation: the bytes are on the disk now, or will not be written. */
  synchronized void release(long bytes) {
    reserved -= bytes;
  }
}
