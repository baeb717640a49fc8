package sandstore.node.chunk;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sandstore.node.observe.EventReporter;
import sandstore.proto.Event;
import sandstore.wire.chunk.ChunkKey;

/**
 * Chunks that no file needs. They stay on the disk for a grace period, or until the trash is too
 * large. Thread-safe.
 */
final class TrashFolder {
  private final ChunkFiles files;
  private final ChunkInventory inventory;
  private final EventReporter reporter;
  private final LongSupplier nanos;

  /** The oldest first. Guarded by this. */
  private final Map<ChunkKey, Entry> entries = new LinkedHashMap<>();

  private long bytes; // guarded by this

  /**
   * Files that the disk failed to delete. They are not among the entries, so they block neither
   * other deletions nor new chunks. Guarded by this.
   */
  private final Map<ChunkKey, Entry> undeleted = new LinkedHashMap<>();

  private record Entry(ChunkKey key, long length, long sinceNanos) {}

  /** The grace period of chunks that are already in the trash starts again. */
  TrashFolder(
      ChunkFiles files, ChunkInventory inventory, EventReporter reporter, LongSupplier nanos)
      throws IOException {
    this.files = files;
    this.inventory = inventory;
    this.reporter = reporter;
    this.nanos = nanos;
    for (ChunkKey key : files.trashed()) {
      add(key, Math.max(0, ChunkHeader.lengthInFile(files.disk.size(files.trashPath(key)))));
    }
  }

  synchronized List<ChunkKey> keys() {
    return Stream.concat(entries.keySet().stream(), undeleted.keySet().stream()).toList();
  }

  synchronized boolean contains(ChunkKey key) {
    return entries.containsKey(key) || undeleted.containsKey(key);
  }

  /**
   * Moves distinct chunks here, with one force for all.
   *
   * @return how many of them were stored on this node
   * @throws IOException the first failure. After a failed rename, the other chunks still move
   */
  int move(Collection<ChunkKey> keys, String reason) throws IOException {
    synchronized (files.names) {
      List<StoredChunk> moved = new ArrayList<>();
      List<IOException> failures = new ArrayList<>();
      for (ChunkKey key : keys) {
        StoredChunk chunk = inventory.find(key);
        try {
          if (chunk != null) {
            files.renameToTrash(key);
            moved.add(chunk);
          }
        } catch (IOException e) {
          failures.add(e);
        }
      }
      try {
        if (!moved.isEmpty()) {
          files.forceTrash();
        }
      } catch (IOException e) {
        failures.add(e);
      }
      int trashed = 0;
      for (StoredChunk chunk : moved) {
        add(chunk.key(), chunk.length());
        trashed += inventory.trashed(chunk, reason) ? 1 : 0;
      }
      if (!failures.isEmpty()) {
        throw failures.get(0);
      }
      return trashed;
    }
  }

  private synchronized void add(ChunkKey key, long length) {
    undeleted.remove(key);
    Entry replaced = entries.remove(key);
    entries.put(key, new Entry(key, length, nanos.getAsLong()));
    bytes += length - (replaced == null ? 0 : replaced.length());
  }

  /**
   * Deletes the oldest chunk, if its grace period is over or the trash has more than {@code
   * maxBytes}.
   *
   * @return whether it deleted one
   */
  boolean deleteOldest(long graceNanos, long maxBytes) throws IOException {
    Entry oldest;
    synchronized (this) {
      if (entries.isEmpty()) {
        return false;
      }
      oldest = entries.values().iterator().next();
      if (nanos.getAsLong() - oldest.sinceNanos() < graceNanos && bytes <= maxBytes) {
        return false;
      }
      entries.remove(oldest.key());
      bytes -= oldest.length();
    }
    delete(oldest);
    return true;
  }

  /**
   * Repeats the deletions that failed.
   *
   * @throws IOException the first failure. That file comes last in the next call
   */
  void retryDeletions() throws IOException {
    for (Entry entry = takeUndeleted(); entry != null; entry = takeUndeleted()) {
      delete(entry);
    }
  }

  private synchronized @Nullable Entry takeUndeleted() {
    return undeleted.isEmpty() ? null : undeleted.remove(undeleted.keySet().iterator().next());
  }

  private void delete(Entry entry) throws IOException {
    boolean existed;
    try {
      existed = files.disk.delete(files.trashPath(entry.key()));
    } catch (IOException e) {
      synchronized (this) {
        undeleted.put(entry.key(), entry);
      }
      throw e;
    }
    if (existed) {
      Event.Builder event = Event.newBuilder();
      event.getChunkDeletedBuilder().setId(entry.key().toProto()).setLength(entry.length());
      reporter.report(event);
    }
  }

  synchronized long bytes() {
    return bytes;
  }
}
