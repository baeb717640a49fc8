package sandstore.node.chunk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import sandstore.node.observe.EventReporter;
import sandstore.proto.Event;
import sandstore.wire.chunk.ChunkKey;

/** Chunks that no file needs. They stay on the disk for a grace period. Thread-safe. */
final class TrashFolder {
  private final ChunkFiles files;
  private final ChunkInventory inventory;
  private final EventReporter reporter;
  private final LongSupplier nanos;
  private final Map<ChunkKey, Long> since = new ConcurrentHashMap<>();

  /** The grace period of chunks that are already in the trash starts again. */
  TrashFolder(
      ChunkFiles files, ChunkInventory inventory, EventReporter reporter, LongSupplier nanos)
      throws IOException {
    this.files = files;
    this.inventory = inventory;
    this.reporter = reporter;
    this.nanos = nanos;
    files.trashed().forEach(this::add);
  }

  Set<ChunkKey> keys() {
    return since.keySet();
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
        add(chunk.key());
        trashed += inventory.trashed(chunk, reason) ? 1 : 0;
      }
      if (!failures.isEmpty()) {
        throw failures.get(0);
      }
      return trashed;
    }
  }

  private void add(ChunkKey key) {
    since.put(key, nanos.getAsLong());
  }

  /**
   * Deletes the chunks whose grace period is over.
   *
   * @return how many
   */
  int empty(long graceNanos) throws IOException {
    int deleted = 0;
    for (Map.Entry<ChunkKey, Long> entry : since.entrySet()) {
      ChunkKey key = entry.getKey();
      if (nanos.getAsLong() - entry.getValue() >= graceNanos
          && since.remove(key, entry.getValue())) {
        delete(key);
        deleted++;
      }
    }
    return deleted;
  }

  private void delete(ChunkKey key) throws IOException {
    Path file = files.trashPath(key);
    long length = Math.max(0, ChunkHeader.lengthInFile(files.disk.size(file)));
    if (files.disk.delete(file)) {
      Event.Builder event = Event.newBuilder();
      event.getChunkDeletedBuilder().setId(key.toProto()).setLength(length);
      reporter.report(event);
    }
  }
}
