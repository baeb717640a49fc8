package sandstore.node.chunk;

import java.util.Collection;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;
import sandstore.node.observe.EventReporter;
import sandstore.proto.ChunkCounts;
import sandstore.proto.Event;
import sandstore.proto.NodeState;
import sandstore.wire.chunk.ChunkKey;

/**
 * The list of chunks on the disk, and their counts. One lock covers each change, its event, and
 * {@link #describe}, so that a description and the events around it agree.
 */
final class ChunkInventory {
  private final EventReporter reporter;
  private final ConcurrentSkipListMap<ChunkKey, StoredChunk> chunks = new ConcurrentSkipListMap<>();
  // guarded by this
  private long count;
  private long bytes;
  private long diskBytes;
  private long corrupt;

  ChunkInventory(EventReporter reporter) {
    this.reporter = reporter;
  }

  @Nullable StoredChunk find(ChunkKey key) {
    return chunks.get(key);
  }

  /** The whole chunk and its fragments, as far as they are here. */
  Set<ChunkKey> parts(ChunkKey key) {
    return chunks.subMap(key.whole(), true, key.withFragment(ChunkKey.MAX_FRAGMENT), true).keySet();
  }

  /** Sorted by key. The view is weakly consistent. */
  Collection<StoredChunk> all() {
    return chunks.values();
  }

  /** Adds a chunk that the start found on the disk. Reports no event. */
  synchronized void found(StoredChunk chunk) {
    put(chunk);
  }

  /** Counts a file that the start found in quarantine. Reports no event. */
  synchronized void foundCorrupt() {
    corrupt++;
  }

  /** Subtracts the files that a deletion removed before it failed. Reports no event. */
  synchronized void deletedCorrupt(int deleted) {
    corrupt -= deleted;
  }

  synchronized void stored(StoredChunk chunk, ChunkOrigin origin) {
    put(chunk);
    Event.Builder event = Event.newBuilder();
    event
        .getChunkStoredBuilder()
        .setId(chunk.key().toProto())
        .setLength(chunk.length())
        .setCrc32C(chunk.crc32c())
        .setFrom(origin.from())
        .setCounts(counts());
    if (origin.reason() != null) {
      event.getChunkStoredBuilder().setReason(origin.reason());
    }
    reporter.report(event);
  }

  /** False if the chunk was no longer in the list. */
  synchronized boolean trashed(StoredChunk chunk, String reason) {
    boolean removed = remove(chunk);
    if (removed) {
      reportTrashed(chunk.key(), reason);
    }
    return removed;
  }

  /** Removes a chunk whose file is damaged. False if another thread has removed it before. */
  synchronized boolean damaged(StoredChunk chunk, String reason) {
    boolean removed = remove(chunk);
    if (removed) {
      foundDamaged(chunk.key(), reason);
    }
    return removed;
  }

  /** Removes a chunk whose file is missing. */
  synchronized void missing(StoredChunk chunk) {
    if (remove(chunk)) {
      reportCorrupt(chunk.key(), "the file is gone");
    }
  }

  /**
   * A sound copy replaced the damaged ones.
   *
   * @param from the node that sent the sound copy
   * @param deleted damaged files that were deleted
   */
  synchronized void repaired(ChunkKey key, String from, int deleted) {
    corrupt -= deleted;
    Event.Builder event = Event.newBuilder();
    event.getReplicaRepairedBuilder().setId(key.toProto()).setFrom(from).setCounts(counts());
    reporter.report(event);
  }

  /** Damaged files were deleted, because the node does not need the chunk. */
  synchronized void cleared(ChunkKey key, String reason, int deleted) {
    if (deleted > 0) {
      corrupt -= deleted;
      reportTrashed(key, reason);
    }
  }

  /** Counts a damaged file that is not in the list. */
  synchronized void foundDamaged(ChunkKey key, String reason) {
    corrupt++;
    reportCorrupt(key, reason);
  }

  private void reportTrashed(ChunkKey key, String reason) {
    Event.Builder event = Event.newBuilder();
    event.getChunkTrashedBuilder().setId(key.toProto()).setReason(reason).setCounts(counts());
    reporter.report(event);
  }

  private void reportCorrupt(ChunkKey key, String reason) {
    Event.Builder event = Event.newBuilder();
    event.getReplicaCorruptBuilder().setId(key.toProto()).setReason(reason).setCounts(counts());
    reporter.report(event);
  }

  synchronized void describe(NodeState.Builder state) {
    state.setChunks(count).setChunkBytes(bytes).setCorruptChunks(corrupt);
  }

  synchronized long diskBytes() {
    return diskBytes;
  }

  private ChunkCounts counts() {
    return ChunkCounts.newBuilder().setChunks(count).setBytes(bytes).setCorrupt(corrupt).build();
  }

  private void put(StoredChunk chunk) {
    chunks.put(chunk.key(), chunk);
    count++;
    bytes += chunk.length();
    diskBytes += ChunkHeader.diskBytes(chunk.length());
  }

  private boolean remove(StoredChunk chunk) {
    if (!chunks.remove(chunk.key(), chunk)) {
      return false;
    }
    count--;
    bytes -= chunk.length();
    diskBytes -= ChunkHeader.diskBytes(chunk.length());
    return true;
  }
}
