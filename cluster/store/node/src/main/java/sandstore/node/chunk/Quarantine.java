// SPDX-License-Identifier: Apache-2.0
package sandstore.node.chunk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import sandstore.wire.chunk.ChunkKey;

/** The damaged copies on one node's disk. Each stays until a sound copy exists. Thread-safe. */
final class Quarantine {
  private final ChunkFiles files;
  private final ChunkInventory inventory;
  private final Set<ChunkKey> keys = ConcurrentHashMap.newKeySet();

  /** Deletions that the disk failed, the oldest first. Guarded by {@code files.names}. */
  private final Map<ChunkKey, Deletion> failed = new LinkedHashMap<>();

  /**
   * @param replica what the node had of the chunk when the deletion was requested
   * @param report gets the number of deleted files
   */
  private record Deletion(@Nullable StoredChunk replica, IntConsumer report) {}

  /** Lists the copies that are in quarantine already. */
  Quarantine(ChunkFiles files, ChunkInventory inventory) throws IOException {
    this.files = files;
    this.inventory = inventory;
    for (ChunkKey key : files.quarantined()) {
      keys.add(key);
      inventory.foundCorrupt();
    }
  }

  /** Moves a file here that is too damaged to enter the inventory. */
  void addUnlisted(ChunkKey key, String reason) throws IOException {
    inventory.foundDamaged(key, reason);
    move(key);
  }

  /** Moves a stored chunk here, unless another thread has just removed it. */
  void add(StoredChunk chunk, String reason) throws IOException {
    synchronized (files.names) {
      if (inventory.damaged(chunk, reason)) {
        failed.remove(chunk.key()); // the copies may be needed again
        move(chunk.key());
      }
    }
  }

  private void move(ChunkKey key) throws IOException {
    keys.add(key);
    files.moveToQuarantine(key);
  }

  /** A live view. */
  Set<ChunkKey> keys() {
    return Collections.unmodifiableSet(keys);
  }

  /** The fragments of a chunk that are here. */
  List<ChunkKey> fragments(ChunkKey key) {
    return keys.isEmpty()
        ? List.of()
        : IntStream.rangeClosed(1, ChunkKey.MAX_FRAGMENT)
            .mapToObj(key::withFragment)
            .filter(keys::contains)
            .toList();
  }

  /**
   * Deletes the damaged copies of a chunk. If that fails, {@link #retryDeletions} repeats it.
   *
   * @param report gets their number, when all are gone
   */
  void delete(ChunkKey key, IntConsumer report) throws IOException {
    if (!keys.contains(key)) {
      report.accept(0);
      return;
    }
    synchronized (files.names) {
      failed.remove(key);
      int deleted = 0;
      try {
        for (Path copy : files.quarantinedCopies(key)) {
          deleted += files.disk.delete(copy) ? 1 : 0;
        }
      } catch (IOException e) {
        inventory.deletedCorrupt(deleted);
        failed.put(key, new Deletion(inventory.find(key), report));
        throw e;
      }
      keys.remove(key);
      report.accept(deleted);
    }
  }

  /**
   * Repeats the deletions that failed. It skips a chunk whose replica has changed since then,
   * because the reason for the deletion may no longer hold.
   *
   * @throws IOException the first failure. That chunk comes last in the next call
   */
  void retryDeletions() throws IOException {
    synchronized (files.names) {
      for (ChunkKey key : List.copyOf(failed.keySet())) {
        Deletion deletion = Objects.requireNonNull(failed.remove(key));
        if (Objects.equals(deletion.replica(), inventory.find(key))) {
          delete(key, deletion.report());
        }
      }
    }
  }
}
