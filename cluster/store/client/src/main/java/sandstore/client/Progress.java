package sandstore.client;

import java.time.Duration;
import java.util.List;
import sandstore.proto.ChunkRef;

/** Receives the progress of a transfer. It may be called often, and from any thread. */
public interface Progress {
  /**
   * @param bytes the bytes transferred so far; a retry can lower it
   * @param total the bytes to transfer; -1 if unknown
   * @param detail for example {@code chunk 3 of 0..37 on node1,node2,node4}
   */
  void moved(long bytes, long total, String detail);

  /**
   * Called once when all bytes of an upload are on disk, before they become visible. Not called for
   * an empty file.
   *
   * @param copies the lowest number of copies of any chunk. It is below the target if a node was
   *     silent or full; repair adds the other copies
   */
  default void stored(int copies) {}

  /** Called after {@link #stored}, with the new chunks and the nodes that have them. */
  default void storedAs(List<ChunkRef> chunks) {}

  /** Called after a successful upload, with the part of its time in which it sent chunks. */
  default void sentChunksIn(Duration time) {}

  /** Called while the client reads a source only to look for an equal file. */
  default void hashed(long bytes, long total) {}

  Progress NONE = (bytes, total, detail) -> {};
}
