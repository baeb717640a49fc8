package sandstore.client;

import java.time.Duration;
import java.util.List;
import sandstore.proto.ChunkRead;
import sandstore.proto.ChunkSent;
import sandstore.proto.ChunkWritten;
import sandstore.proto.OperationStep;
import sandstore.wire.StoreException;

/**
 * Observes the start and the end of each operation, for example to record a history. Ids start at
 * 1. The kind is the name of the {@link StoreClient} method. A listener runs on the caller's thread
 * and must not throw.
 */
public interface Listener {
  void invoked(long id, String kind, String path);

  /** Reports that an upload begins to send a chunk. It runs on a thread of the client. */
  default void sending(ChunkSent chunk) {}

  /**
   * Reports the acknowledgements of one attempt to store a chunk. It runs on a thread of the
   * client.
   */
  default void written(ChunkWritten chunk) {}

  /**
   * Reports which replicas a download has asked for a chunk, and their answers. It runs on a thread
   * of the client.
   */
  default void reading(ChunkRead chunk) {}

  /**
   * @param index the log index of a write, or the applied index of the node that served a read
   * @param seen what was written or read
   */
  void ok(long id, String kind, String path, long index, Content seen);

  /**
   * Reports a success with the time that an upload took to send its chunks, which is zero for other
   * operations. By default it calls the method without that time.
   */
  default void ok(long id, String kind, String path, long index, Content seen, Duration chunkTime) {
    ok(id, kind, path, index, seen);
  }

  /**
   * Reports a success with its steps, which only a client in a site has. By default it calls the
   * method without them.
   */
  default void ok(
      long id,
      String kind,
      String path,
      long index,
      Content seen,
      Duration chunkTime,
      List<OperationStep> steps) {
    ok(id, kind, path, index, seen, chunkTime);
  }

  /**
   * Reports a definite failure or an unknown outcome.
   *
   * @param intended what the operation tried to write, as far as it was known
   */
  void failed(long id, String kind, String path, Content intended, StoreException failure);

  Listener NONE =
      new Listener() {
        @Override
        public void invoked(long id, String kind, String path) {}

        @Override
        public void ok(long id, String kind, String path, long index, Content seen) {}

        @Override
        public void failed(
            long id, String kind, String path, Content intended, StoreException failure) {}
      };
}
