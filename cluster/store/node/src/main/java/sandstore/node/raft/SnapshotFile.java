package sandstore.node.raft;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import sandstore.node.disk.Disk;
import sandstore.node.disk.DiskFile;
import sandstore.node.journal.NamespaceFile;
import sandstore.node.metadata.Namespace;
import sandstore.wire.error.ErrorText;

/**
 * A snapshot in a {@link NamespaceFile}, with JRaft's metadata as its header.
 *
 * @param bytes the size of the file
 * @param crc32c of the whole file, when it was written or loaded
 */
record SnapshotFile(Path path, SnapshotMeta meta, long bytes, int crc32c) {
  private static final int BUFFER_BYTES = 64 << 10;

  long index() {
    return meta.getLastIncludedIndex();
  }

  long term() {
    return meta.getLastIncludedTerm();
  }

  /** Forces the file, but not its folder. */
  static SnapshotFile write(Disk disk, Path path, SnapshotMeta meta, Namespace namespace)
      throws IOException {
    long bytes = NamespaceFile.write(disk, path, meta.toByteString(), namespace);
    return new SnapshotFile(path, meta, bytes, checksum(disk, path));
  }

  /** A snapshot of which every byte was checked. */
  record Loaded(SnapshotFile file, Namespace namespace) {}

  /**
   * @throws IOException also if the file is damaged
   */
  static Loaded read(Disk disk, Path path) throws IOException {
    NamespaceFile read = NamespaceFile.read(disk, path);
    SnapshotMeta meta = SnapshotMeta.parseFrom(read.head());
    return new Loaded(
        new SnapshotFile(path, meta, disk.size(path), checksum(disk, path)), read.namespace());
  }

  /** Returns what is wrong with the file now, or null. It builds no second namespace in memory. */
  @Nullable String findDamage(Disk disk) {
    try {
      return checksum(disk, path) == crc32c ? null : "its checksum is wrong";
    } catch (IOException e) {
      return disk.exists(path) ? ErrorText.of(e) : "its file is missing";
    }
  }

  private static int checksum(Disk disk, Path path) throws IOException {
    CRC32C crc = new CRC32C();
    ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
    try (DiskFile file = disk.open(path, Disk.Mode.READ)) {
      for (long at = 0; file.read(buffer.clear(), at) > 0; at += buffer.limit()) {
        crc.update(buffer.flip());
      }
    }
    return (int) crc.getValue();
  }

  SnapshotFile at(Path newPath) {
    return new SnapshotFile(newPath, meta, bytes, crc32c);
  }
}
