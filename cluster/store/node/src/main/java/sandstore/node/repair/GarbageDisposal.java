package sandstore.node.repair;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.node.chunk.ChunkStore;
import sandstore.wire.StoreException;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.chunk.TrashReason;

/** Takes chunks that no file version needs from this node's disk. */
public record GarbageDisposal(ChunkStore chunks, ReplicaDifferences differences) {
  private static final Logger LOG = LoggerFactory.getLogger(GarbageDisposal.class);
  private static final String REASON = TrashReason.GARBAGE.text();

  /**
   * Moves the replicas and fragments of these chunks to the trash, and deletes their damaged
   * copies. A file that the disk keeps becomes an orphan, so the garbage collector tries again.
   */
  public void dispose(List<ChunkKey> garbage) {
    Set<ChunkKey> parts = new LinkedHashSet<>();
    garbage.forEach(chunk -> parts.addAll(chunks.parts(chunk)));
    try {
      var unused = chunks.trash(parts, REASON);
    } catch (StoreException e) {
      LOG.warn("failed to move chunks to the trash", e);
    }
    garbage.forEach(differences::forget);
    for (ChunkKey part : parts) {
      if (clearQuarantine(part) && !chunks.has(part)) {
        differences.removed(part);
      } else {
        differences.compareAgain(part);
      }
    }
  }

  private boolean clearQuarantine(ChunkKey part) {
    try {
      chunks.dropQuarantined(part, REASON);
      return true;
    } catch (StoreException e) {
      LOG.warn("failed to clear {} from the quarantine", part, e);
      return false;
    }
  }
}
