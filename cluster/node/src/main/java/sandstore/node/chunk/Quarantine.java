// SPDX-License-Identifier: Apache-2.0
package sandstore.node.chunk;

import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import sandstore.wire.chunk.ChunkKey;

/** The damaged copies on one node's disk. Each stays until a sound copy exists. Thread-safe. */
final class Quarantine {
  private final ChunkFiles files;
  private final ChunkInventory inventory;
  private final Set<ChunkKey> keys = ConcurrentHashMap.newKeySet();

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

  /** Deletes the damaged copies of a chunk, and returns their number. */
  int delete(ChunkKey key) throws IOException {
    if (!keys.contains(key)) {
      return 0;
    }
    int deleted = files.deleteQuarantined(key);
    keys.remove(key);
    return deleted;
  }
}
