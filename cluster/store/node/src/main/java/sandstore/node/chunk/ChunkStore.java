package sandstore.node.chunk;

import com.google.common.io.Closer;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import sandstore.node.disk.Disk;
import sandstore.node.disk.DiskFile;
import sandstore.node.observe.EventReporter;
import sandstore.proto.ChunkRefusal;
import sandstore.proto.Event;
import sandstore.proto.Failure;
import sandstore.proto.NodeState;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.chunk.ChunkKey;

/**
 * The chunks on one node's disk. Thread-safe: any number of writers and readers can work at the
 * same time. Every failure is definite: either this node has the chunk, durably, or it does not.
 */
public final class ChunkStore {
  /** The free space that chunks leave for the log. */
  public static final long RESERVED_BYTES = DiskSpace.WATERMARK_BYTES;

  private static final int BUFFERS = 4;
  private static final int PROBE_BYTES = 4096;

  /**
   * On a busy disk, one thread deletes more slowly than several write. So if the trash has more
   * than this, each new chunk first deletes an old one.
   */
  static final long TRASH_BACKLOG_BYTES = 1L << 30;

  final ChunkFiles files;
  final AbandonedFiles abandoned;
  final DiskSpace diskSpace;
  final DiskFailureReporter failures;
  final WriteQueue writeQueue = new WriteQueue();
  final DirectBuffers directBuffers = new DirectBuffers(BUFFERS);
  private final EventReporter reporter;
  private final ChunkInventory inventory;
  private final TrashFolder trashFolder;
  private final Quarantine quarantine;

  /** The chunks that are being written, and where each comes from. */
  private final Map<ChunkKey, ChunkOrigin> writing = new ConcurrentHashMap<>();

  private final SharedForce folderForce;
  private final ChunkVerifier verifier;
  private final ChunkStates states;

  private volatile boolean skipsChecksums;

  private ChunkStore(Disk disk, ChunkFiles files, EventReporter reporter, LongSupplier nanos)
      throws IOException {
    this.files = files;
    this.folderForce = new SharedForce(() -> disk.forceFolder(files.folder));
    this.abandoned = new AbandonedFiles(disk);
    this.diskSpace = new DiskSpace(disk, files.folder);
    this.reporter = reporter;
    this.failures = new DiskFailureReporter(reporter);
    this.inventory = new ChunkInventory(reporter);
    this.trashFolder = new TrashFolder(files, inventory, reporter, nanos);
    this.quarantine = new Quarantine(files, inventory);
    this.verifier = new ChunkVerifier(this, inventory);
    this.states = new ChunkStates(this, inventory, quarantine, trashFolder, writing.keySet());
  }

  /**
   * Deletes incomplete chunks, and lists the others by file name and size. Reads no chunk.
   *
   * @param folder only for this store; created if it does not exist
   * @param nanos the monotonic clock by which the trash ages
   */
  public static ChunkStore open(Disk disk, Path folder, EventReporter reporter, LongSupplier nanos)
      throws IOException {
    ChunkFiles files = new ChunkFiles(disk, folder);
    files.clearTemporaries();
    files.forceNames();
    ChunkStore store = new ChunkStore(disk, files, reporter, nanos);
    store.listFiles();
    return store;
  }

  private void listFiles() throws IOException {
    for (ChunkKey key : files.stored()) {
      long length = ChunkHeader.lengthInFile(files.disk.size(files.path(key)));
      if (length >= 0) {
        inventory.found(new StoredChunk(key, length));
      } else {
        quarantine.addUnlisted(key, "no chunk has a file of this size");
      }
    }
  }

  /**
   * Whether reads skip the checksums, as the fault configuration can say. {@link ChunkVerifier}
   * always compares them.
   */
  public void skipChecksums(boolean skip) {
    skipsChecksums = skip;
  }

  boolean skipsChecksums() {
    return skipsChecksums;
  }

  /**
   * Starts to write a chunk. If the chunk is already stored, the same bytes can be written again;
   * that changes nothing.
   *
   * @param length size of the whole chunk in bytes, at most 64 MiB
   * @throws DefiniteFailure {@code NO_SPACE}; {@code ALREADY_EXISTS} if another writer writes the
   *     chunk, or it is stored with another length; {@code DISK_FAILED}; {@code BAD_REQUEST};
   *     {@code QUARANTINED}
   */
  public ChunkWriter begin(ChunkKey key, long length, ChunkOrigin origin) {
    failures.requireAcceptsChunks();
    if (length < 0 || length > ChunkHeader.MAX_LENGTH) {
      throw new DefiniteFailure(Failure.Code.BAD_REQUEST, "a chunk has 0 to 64 MiB");
    }
    if (writing.putIfAbsent(key, origin) != null) {
      throw new DefiniteFailure(Failure.Code.ALREADY_EXISTS, key + " is being written");
    }
    boolean begun = false;
    try {
      StoredChunk stored = inventory.find(key);
      if (stored != null && stored.length() != length) {
        throw otherBytes(key);
      }
      ChunkWriter writer =
          stored == null ? beginNew(key, length) : new ChunkWriter(this, key, length, null);
      begun = true;
      return writer;
    } catch (IOException e) {
      throw failures.failed(files.path(key), "create", e);
    } finally {
      if (!begun) {
        writing.remove(key);
      }
    }
  }

  private ChunkWriter beginNew(ChunkKey key, long length) throws IOException {
    long bytes = length + ChunkHeader.dataStart(length);
    reserve(bytes);
    boolean begun = false;
    try {
      ChunkWriter writer = new ChunkWriter(this, key, length, files.temporaryPath(key));
      begun = true;
      Event.Builder event = Event.newBuilder();
      event.getChunkStartedBuilder().setId(key.toProto()).setLength(length);
      reporter.report(event);
      return writer;
    } finally {
      if (!begun) {
        diskSpace.release(bytes);
      }
    }
  }

  /** A new chunk matters more than the grace period of garbage. */
  private void reserve(long bytes) throws IOException {
    var unused = trashFolder.deleteOldest(Long.MAX_VALUE, TRASH_BACKLOG_BYTES);
    while (true) {
      try {
        diskSpace.reserve(bytes);
        return;
      } catch (DefiniteFailure noSpace) {
        if (!trashFolder.deleteOldest(0, 0)) {
          throw noSpace;
        }
      }
    }
  }

  private static DefiniteFailure otherBytes(ChunkKey key) {
    return new DefiniteFailure(
        Failure.Code.ALREADY_EXISTS, key + " is stored here with other bytes");
  }

  /**
   * Renames complete and forced files to their final names, and forces the folder. If a rename
   * fails, the earlier files are still stored.
   */
  void place(Map<Path, StoredChunk> byTemporary) {
    List<StoredChunk> renamed = new ArrayList<>();
    try {
      byTemporary.forEach((temporary, chunk) -> {
        rename(temporary, chunk);
        renamed.add(chunk);
      });
    } finally {
      if (!renamed.isEmpty()) {
        forceNames(renamed);
        renamed.forEach(
            chunk -> inventory.stored(chunk, Objects.requireNonNull(writing.get(chunk.key()))));
      }
    }
  }

  private void rename(Path temporary, StoredChunk chunk) {
    try {
      synchronized (files.names) {
        files.disk.rename(temporary, files.path(chunk.key()));
      }
    } catch (IOException e) {
      throw failures.failed(temporary, "rename", e);
    }
  }

  private void forceNames(List<StoredChunk> renamed) {
    try {
      folderForce.run();
    } catch (IOException e) {
      DefiniteFailure failure = failures.forceFailed(files.folder, e);
      for (StoredChunk chunk : renamed) {
        try {
          abandoned.delete(files.path(chunk.key())); // no write follows a failed force
        } catch (IOException notDeleted) {
          failure.addSuppressed(notDeleted);
        }
      }
      throw failure;
    }
  }

  /**
   * @throws DefiniteFailure unless the stored chunk is sound and has these bytes
   */
  void compare(ChunkKey key, long length, int crc32c) {
    try (ChunkReader reader = open(key)) {
      if (reader.length() != length || reader.crc32c() != crc32c) {
        throw otherBytes(key);
      }
      reader.verify();
    }
  }

  /** The writer of this chunk has ended. */
  void finished(ChunkKey key) {
    writing.remove(key);
  }

  /**
   * @throws DefiniteFailure {@code NOT_FOUND}; {@code CHUNK_CORRUPT}, and the chunk is in
   *     quarantine; {@code DISK_FAILED}
   */
  public ChunkReader open(ChunkKey key) {
    StoredChunk chunk = inventory.find(key);
    if (chunk == null) {
      throw quarantine.keys().contains(key)
          ? new DefiniteFailure(Failure.Code.CHUNK_CORRUPT, key + " is damaged here")
          : new DefiniteFailure(Failure.Code.NOT_FOUND, key + " is not here");
    }
    Path path = files.path(key);
    try {
      return ChunkReader.open(this, chunk, path);
    } catch (IOException e) {
      if (!files.disk.exists(path)) {
        synchronized (files.names) { // a chunk on its way to the trash is not missing
          inventory.missing(chunk);
        }
        throw new DefiniteFailure(Failure.Code.NOT_FOUND, key + " is gone from this disk", e);
      }
      throw failures.failed(path, "open", e);
    }
  }

  /** Moves a damaged chunk to quarantine, and returns the failure for the caller. */
  DefiniteFailure damaged(StoredChunk chunk, String reason) {
    ChunkKey key = chunk.key();
    DefiniteFailure failure =
        new DefiniteFailure(Failure.Code.CHUNK_CORRUPT, key + " is damaged here: " + reason);
    try {
      quarantine.add(chunk, reason);
    } catch (IOException e) {
      failure.addSuppressed(failures.failed(files.path(key), "quarantine", e));
    }
    return failure;
  }

  /** Compares stored chunks with the metadata. */
  public ChunkVerifier verifier() {
    return verifier;
  }

  /** The keys of the whole chunk, and of its fragments that are stored or in quarantine here. */
  public Set<ChunkKey> parts(ChunkKey key) {
    Set<ChunkKey> parts = new TreeSet<>(inventory.parts(key));
    parts.addAll(quarantine.fragments(key));
    parts.add(key.whole());
    return parts;
  }

  /** Chunks with a file under the final name, sorted; weakly consistent. */
  public Stream<ChunkKey> stored() {
    return inventory.all().stream().map(StoredChunk::key);
  }

  /** Chunks with a damaged copy in quarantine. */
  public Stream<ChunkKey> quarantined() {
    return quarantine.keys().stream();
  }

  /** Whether the chunk is stored here and no damage is known. */
  public boolean has(ChunkKey key) {
    return inventory.find(key) != null;
  }

  /**
   * Deletes damaged copies of a chunk after a sound copy was stored here.
   *
   * @param from the node that sent the sound copy
   */
  public void repaired(ChunkKey key, String from) {
    clearQuarantine(key, deleted -> inventory.repaired(key, from, deleted));
  }

  /** Deletes damaged copies of a chunk that this node does not need. */
  public void dropQuarantined(ChunkKey key, String reason) {
    clearQuarantine(key, deleted -> inventory.cleared(key, reason, deleted));
  }

  private void clearQuarantine(ChunkKey key, IntConsumer report) {
    try {
      quarantine.delete(key, report);
    } catch (IOException e) {
      throw failures.failed(files.folder, "delete", e);
    }
  }

  /** Says whether chunks are stored, being written, damaged, in the trash or missing. */
  public ChunkStates states() {
    return states;
  }

  /**
   * Moves a chunk to the trash. {@link #emptyTrash} deletes its file later.
   *
   * @return false if the chunk was not stored here
   */
  public boolean trash(ChunkKey key, String reason) {
    return trash(List.of(key), reason) == 1;
  }

  /**
   * Moves distinct chunks to the trash, with one force for all.
   *
   * @return how many of them were stored here
   * @throws DefiniteFailure {@code DISK_FAILED}; the chunks that could be moved are in the trash
   */
  public int trash(Collection<ChunkKey> keys, String reason) {
    try {
      return trashFolder.move(keys, reason);
    } catch (IOException e) {
      throw failures.failed(files.folder, "trash", e);
    }
  }

  /**
   * Deletes the chunks that have been in the trash for at least this time. Then deletes the oldest
   * others, until at most {@code maxBytes} remain.
   *
   * @return how many
   */
  public int emptyTrash(long graceMillis, long maxBytes) {
    try {
      int deleted = 0;
      while (trashFolder.deleteOldest(TimeUnit.MILLISECONDS.toNanos(graceMillis), maxBytes)) {
        deleted++;
      }
      return deleted;
    } catch (IOException e) {
      throw failures.failed(files.folder, "delete", e);
    }
  }

  /**
   * Repeats the failed deletions of damaged copies, of chunks in the trash, and of abandoned files.
   *
   * @throws IOException if one fails again. Only its first failure is an event
   */
  public void retryDeletions() throws IOException {
    try (Closer each = Closer.create()) { // runs all three, also if one fails
      each.register(abandoned::retryDeletions);
      each.register(trashFolder::retryDeletions);
      each.register(quarantine::retryDeletions);
    }
  }

  /**
   * Tests the disk: creates a small file, writes, forces and deletes it.
   *
   * @throws DefiniteFailure {@code NO_SPACE}, {@code DISK_FAILED}
   */
  public void probe() {
    failures.requireAcceptsChunks();
    Path file = files.temporaryPath("probe");
    try (Closeable deletion = () -> abandoned.delete(file);
        DiskFile probe = files.disk.open(file, Disk.Mode.CREATE)) {
      probe.writeFully(ByteBuffer.allocate(PROBE_BYTES), 0);
      probe.force();
    } catch (IOException e) {
      throw failures.failed(file, "probe", e);
    }
  }

  /** Refuses all new chunks from now on, because the node must be wiped. Reads still work. */
  public void quarantineNode() {
    failures.quarantineNode();
  }

  /** Why this store refuses new chunks; no field is set if it accepts them. */
  public ChunkRefusal refusal() {
    return failures.refusal();
  }

  /** Fills in chunks, chunk_bytes, corrupt_chunks and fsync_failed. */
  public void describe(NodeState.Builder state) {
    inventory.describe(state);
    state.setFsyncFailed(refusal().getFsyncFailed());
  }

  /** The size of the stored chunk files with their headers, each rounded up to blocks of 4 KiB. */
  public long diskBytes() {
    return inventory.diskBytes();
  }

  /** Stores at most so many chunks a second from now on; 0 means no limit. */
  public void limitWrites(int perSecond) {
    writeQueue.setLimit(perSecond);
  }

  /** The bytes in the trash, which a new chunk takes if the disk has no other room. */
  public long trashBytes() {
    return trashFolder.bytes();
  }
}
