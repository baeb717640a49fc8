package sandstore.node.raft;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.option.SnapshotCopierOptions;
import com.alipay.sofa.jraft.storage.SnapshotStorage;
import com.alipay.sofa.jraft.storage.SnapshotThrottle;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotCopier;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import sandstore.node.disk.Disk;
import sandstore.node.journal.LocaleDigits;
import sandstore.node.journal.QuarantinedException;
import sandstore.node.metadata.Namespace;
import sandstore.wire.NodeId;
import sandstore.wire.clock.ClusterClock;
import sandstore.wire.error.ErrorText;

/**
 * Keeps the newest snapshot. A replacement has this order: force the new file, rename it, force the
 * folder, delete the old file. Only then does JRaft compact the log. So there is always a complete
 * snapshot or a complete log.
 *
 * <p>A running node reads its snapshot only to send it. So it checks the file then, and {@link
 * RaftMember} replaces a damaged one.
 */
final class Snapshots implements SnapshotStorage {
  private static final String SUFFIX = ".snapshot";
  private static final Pattern NAME = Pattern.compile("[0-9]{18,}\\.snapshot");
  private static final String SAVING = "saving.tmp";
  static final String COPYING = "copying.tmp";

  private final Disk disk;
  private final Path folder;
  private final Executor executor;
  private final String self;
  private final Listener listener;
  private volatile BiConsumer<SnapshotFile, String> onDamage = (file, problem) -> {};
  private volatile boolean damaged; // the newest
  private long installations;
  private @Nullable SnapshotFile newest;
  private @Nullable Namespace loaded; // of the newest, until JRaft has asked for it

  /** Called after a snapshot that this node saved is installed. */
  interface Listener {
    void saved(SnapshotFile file, long stateHash);
  }

  private Snapshots(Disk disk, Path folder, Executor executor, String self, Listener listener) {
    this.disk = disk;
    this.folder = folder;
    this.executor = executor;
    this.self = self;
    this.listener = listener;
  }

  /**
   * Reads the whole newest snapshot, to find damage before Raft starts.
   *
   * @param self this node as a peer, for the URIs of its snapshots
   * @throws QuarantinedException if the snapshot is damaged
   */
  static Snapshots open(Disk disk, Path folder, Executor executor, String self, Listener listener)
      throws IOException {
    disk.makeFolders(folder);
    LocaleDigits.replace(disk, folder, "snapshot", name -> NAME.matcher(name).matches());
    disk.forceFolder(folder); // a killed process may have installed one and not forced its name
    Snapshots snapshots = new Snapshots(disk, folder, executor, self, listener);
    List<String> names = disk.list(folder).stream().filter(name -> name.endsWith(SUFFIX)).toList();
    if (!names.isEmpty()) {
      Path path = folder.resolve(names.get(names.size() - 1));
      try {
        SnapshotFile.Loaded read = SnapshotFile.read(disk, path);
        snapshots.newest = read.file();
        snapshots.loaded = read.namespace();
      } catch (IOException e) {
        String reason = "the newest snapshot cannot be read: " + ErrorText.of(e);
        throw new QuarantinedException("snapshot", reason, e);
      }
      snapshots.deleteAllBut(path);
    }
    disk.delete(folder.resolve(COPYING)); // its last force may have failed
    return snapshots;
  }

  synchronized @Nullable SnapshotFile newest() {
    return newest;
  }

  /** 0 when there is none. */
  long index() {
    SnapshotFile n = newest();
    return n == null ? 0 : n.index();
  }

  Path path(String fileName) {
    return folder.resolve(fileName);
  }

  Disk disk() {
    return disk;
  }

  /** Sets the listener that gets each damaged snapshot once, with the problem. */
  void onDamage(BiConsumer<SnapshotFile, String> damageListener) {
    onDamage = damageListener;
  }

  /** Whether {@link #verify} has found damage in the newest snapshot. */
  boolean isDamaged() {
    return damaged;
  }

  /** Reads the newest snapshot on another thread, to find damage. */
  CompletableFuture<Void> verify() {
    return CompletableFuture.runAsync(this::verifyNow, executor);
  }

  private void verifyNow() {
    SnapshotFile file;
    long before;
    synchronized (this) {
      file = newest;
      before = installations;
    }
    if (file == null || damaged) {
      return;
    }
    String problem = file.findDamage(disk);
    synchronized (this) {
      if (problem != null && !damaged && installations == before) {
        damaged = true;
        onDamage.accept(file, problem);
      }
    }
  }

  /** Writes a temporary file for {@link #install}. */
  SnapshotFile write(SnapshotMeta meta, Namespace namespace) throws IOException {
    return SnapshotFile.write(disk, folder.resolve(SAVING), meta, namespace);
  }

  /**
   * Keeps the newer of this snapshot and the current one, and returns it. The same index replaces
   * only a damaged one. Durable on return.
   */
  synchronized SnapshotFile install(SnapshotFile written) throws IOException {
    SnapshotFile old = newest;
    if (old != null
        && (old.index() > written.index() || (old.index() == written.index() && !damaged))) {
      disk.delete(written.path());
      return old;
    }
    Path path = folder.resolve(String.format(Locale.ROOT, "%018d%s", written.index(), SUFFIX));
    disk.rename(written.path(), path);
    disk.forceFolder(folder);
    SnapshotFile installed = written.at(path);
    newest = installed;
    damaged = false;
    installations++;
    loaded = null;
    deleteAllBut(path);
    return installed;
  }

  /** Installs a snapshot that this node saved, and calls the listener. */
  void installSaved(SnapshotFile written, long stateHash) throws IOException {
    SnapshotFile installed = install(written);
    if (installed.index() == written.index()) {
      listener.saved(installed, stateHash);
    }
  }

  void discard(Path path) throws IOException {
    disk.delete(path);
  }

  private void deleteAllBut(Path kept) throws IOException {
    for (String name : disk.list(folder)) {
      if (name.endsWith(SUFFIX) && !folder.resolve(name).equals(kept)) {
        disk.delete(folder.resolve(name));
      }
    }
  }

  @Override
  public boolean init(@Nullable Void nothing) {
    return true;
  }

  @Override
  public void shutdown() {}

  @Override
  public boolean setFilterBeforeCopyRemote() {
    return false;
  }

  @Override
  public void setSnapshotThrottle(SnapshotThrottle throttle) {}

  @Override
  public SnapshotWriter create() {
    return new PendingSnapshot(this);
  }

  @Override
  public synchronized @Nullable SnapshotReader open() {
    SnapshotFile n = newest;
    Namespace namespace = loaded;
    loaded = null;
    return n == null ? null : new SavedSnapshot(this, n, namespace, self, null);
  }

  /** Returns the reader for a snapshot that was just copied. */
  SavedSnapshot reader(SnapshotFile file, Namespace namespace, @Nullable NodeId from) {
    return new SavedSnapshot(this, file, namespace, self, from);
  }

  @Override
  public SnapshotCopier startToCopyFrom(String uri, SnapshotCopierOptions options) {
    ClusterClock clock =
        ((RaftNodeOptions) options.getNodeOptions()).connections().channels().clock();
    SnapshotCopy copy =
        new SnapshotCopy(this, uri, options.getRaftClientService(), executor, clock);
    copy.start();
    return copy;
  }

  @Override
  public @Nullable SnapshotReader copyFrom(String uri, SnapshotCopierOptions options) {
    SnapshotCopier copy = startToCopyFrom(uri, options);
    try {
      copy.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return null;
    }
    return copy.getReader();
  }
}
