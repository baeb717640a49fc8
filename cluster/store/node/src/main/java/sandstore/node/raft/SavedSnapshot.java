package sandstore.node.raft;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.storage.FileService;
import com.alipay.sofa.jraft.storage.io.FileReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.util.ByteBufferCollector;
import com.google.protobuf.Message;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import sandstore.node.disk.Disk;
import sandstore.node.disk.DiskFile;
import sandstore.node.metadata.Namespace;
import sandstore.wire.NodeId;

/** A complete snapshot. This node loads it, or a peer fetches it with GetFile. */
final class SavedSnapshot extends SnapshotReader {
  /** The name under which a peer asks for the file. */
  static final String FILE = "namespace";

  private static final long NO_READER = -1;

  private final Snapshots snapshots;
  private final SnapshotFile file;
  private @Nullable Namespace namespace;
  private final String self;
  private final @Nullable NodeId from;
  private @Nullable ServedFile offer;
  private long readerId; // of the offer

  /**
   * @param namespace the content, if it is already in memory
   * @param self this node as a peer
   * @param from the peer that it was just copied from; null if this node saved it
   */
  SavedSnapshot(
      Snapshots snapshots,
      SnapshotFile file,
      @Nullable Namespace namespace,
      String self,
      @Nullable NodeId from) {
    this.snapshots = snapshots;
    this.file = file;
    this.namespace = namespace;
    this.self = self;
    this.from = from;
  }

  /** Returns the content, and drops the reference to it. A second call reads the file. */
  Namespace namespace() throws IOException {
    Namespace known = namespace;
    namespace = null;
    return known != null ? known : SnapshotFile.read(snapshots.disk(), file.path()).namespace();
  }

  @Nullable NodeId from() {
    return from;
  }

  @Override
  public SnapshotMeta load() {
    return file.meta();
  }

  /** Without a URI, JRaft would halt the leader. So a missing file fails only the copy. */
  @Override
  public String generateURIForCopy() {
    try {
      if (offer == null) {
        offer =
            new ServedFile(
                snapshots.disk().open(file.path(), Disk.Mode.READ), getPath(), snapshots);
        readerId = FileService.getInstance().addReader(offer);
      }
    } catch (IOException e) {
      readerId = NO_READER;
      var unused = snapshots.verify();
    }
    return REMOTE_SNAPSHOT_URI_SCHEME + self + "/" + readerId;
  }

  /** The file stays readable while it is open, even when a newer snapshot has replaced it. */
  private record ServedFile(DiskFile file, String path, Snapshots snapshots) implements FileReader {
    @Override
    public String getPath() {
      return path;
    }

    @Override
    public int readFile(ByteBufferCollector to, String fileName, long offset, long maxBytes)
        throws IOException {
      if (!fileName.equals(FILE)) {
        throw new IOException("a snapshot has no file " + fileName);
      }
      if (offset == 0) {
        var unused = snapshots.verify();
      }
      ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(maxBytes, 1 << 20));
      int n = file.read(bytes, offset);
      if (n > 0) {
        to.put(bytes.flip());
      }
      return n <= 0 ? EOF : n;
    }
  }

  @Override
  public void close() throws IOException {
    if (offer != null) {
      FileService.getInstance().removeReader(readerId);
      offer.file().close();
      offer = null;
    }
  }

  @Override
  public boolean init(@Nullable Void nothing) {
    return true;
  }

  @Override
  public void shutdown() {}

  @Override
  public String getPath() {
    return file.path().toString();
  }

  @Override
  public Set<String> listFiles() {
    return Set.of(FILE);
  }

  @Override
  public @Nullable Message getFileMeta(String fileName) {
    return null;
  }
}
