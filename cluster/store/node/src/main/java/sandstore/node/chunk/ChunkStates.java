// SPDX-License-Identifier: Apache-2.0
package sandstore.node.chunk;

import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import sandstore.proto.ChunkState;
import sandstore.proto.Failure;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.chunk.ChunkKey;

/** Answers questions about the chunks on one node's disk. Thread-safe. */
public final class ChunkStates {
  private final ChunkStore store;
  private final ChunkInventory inventory;
  private final Quarantine quarantine;
  private final TrashFolder trashFolder;
  private final Set<ChunkKey> writing;

  /**
   * @param writing a live view of the chunks that have a writer
   */
  ChunkStates(
      ChunkStore store,
      ChunkInventory inventory,
      Quarantine quarantine,
      TrashFolder trashFolder,
      Set<ChunkKey> writing) {
    this.store = store;
    this.inventory = inventory;
    this.quarantine = quarantine;
    this.trashFolder = trashFolder;
    this.writing = writing;
  }

  /** The state of a chunk on this node. Does not fail for a missing or damaged chunk. */
  public ChunkState stat(ChunkKey key) {
    ChunkState.Builder state = ChunkState.newBuilder().setId(key.toProto());
    StoredChunk chunk = inventory.find(key);
    if (chunk != null && learnCrc(chunk)) {
      return state
          .setCondition(ChunkState.Condition.STORED)
          .setLength(chunk.length())
          .setCrc32C(chunk.crc32c())
          .build();
    }
    return state.setCondition(conditionWithoutFile(key)).build();
  }

  /** Like {@link #stat}, but reads all bytes first. A damaged chunk goes to quarantine. */
  public ChunkState verify(ChunkKey key) {
    try (ChunkReader reader = store.open(key)) {
      reader.verify();
    } catch (DefiniteFailure e) {
      return ChunkState.newBuilder()
          .setId(key.toProto())
          .setCondition(conditionWithoutFile(key))
          .build();
    }
    return stat(key);
  }

  private ChunkState.Condition conditionWithoutFile(ChunkKey key) {
    if (writing.contains(key)) {
      return ChunkState.Condition.WRITING;
    }
    if (quarantine.keys().contains(key)) {
      return ChunkState.Condition.CORRUPT;
    }
    return trashFolder.contains(key) ? ChunkState.Condition.TRASHED : ChunkState.Condition.MISSING;
  }

  /**
   * Reads the checksum from the header, the first time.
   *
   * @return false if the chunk is damaged or missing
   */
  private boolean learnCrc(StoredChunk chunk) {
    if (chunk.knowsCrc()) {
      return true;
    }
    try (ChunkReader reader = store.open(chunk.key())) {
      chunk.learnCrc(reader.crc32c());
      return true;
    } catch (DefiniteFailure e) {
      if (e.code() == Failure.Code.DISK_FAILED) {
        throw e;
      }
      return false; // open has reported it
    }
  }

  /**
   * The states of all chunks on the disk, sorted by key. Each is read when the stream gets to it.
   */
  public Stream<ChunkState> list() {
    return keys().stream().map(this::stat);
  }

  private Set<ChunkKey> keys() {
    Set<ChunkKey> keys = new TreeSet<>(quarantine.keys());
    inventory.all().forEach(chunk -> keys.add(chunk.key()));
    keys.addAll(trashFolder.keys());
    keys.addAll(writing);
    return keys;
  }

  /** Like {@link #list}, from memory alone. It opens no file, so it detects no damage. */
  public Stream<ChunkState> listKnown() {
    return keys().stream()
        .map(key ->
            ChunkState.newBuilder()
                .setId(key.toProto())
                .setCondition(
                    inventory.find(key) == null
                        ? conditionWithoutFile(key)
                        : ChunkState.Condition.STORED)
                .build());
  }
}
