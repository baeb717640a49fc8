package sandstore.node.raft;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import java.io.IOException;
import java.nio.file.Path;
import sandstore.node.disk.Disk;
import sandstore.node.journal.NamespaceFile;
import sandstore.node.metadata.Namespace;

/**
 * A snapshot in a {@link NamespaceFile}, with JRaft's metadata as its header.
 *
 * @param bytes the size of the file
 */
record SnapshotFile(Path path, SnapshotMeta meta, long bytes) {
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
    return new SnapshotFile(path, meta, bytes);
  }

  /** A snapshot of which every byte was checked. */
  record Loaded(SnapshotFile file, Namespace namespace) {}

  /**
   * @throws IOException also if the file is damaged
   */
  static Loaded read(Disk disk, Path path) throws IOException {
    NamespaceFile read = NamespaceFile.read(disk, path);
    SnapshotMeta meta = SnapshotMeta.parseFrom(read.head());
    return new Loaded(new SnapshotFile(path, meta, disk.size(path)), read.namespace());
  }

  SnapshotFile at(Path newPath) {
    return new SnapshotFile(newPath, meta, bytes);
  }
}
