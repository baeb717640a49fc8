package sandstore.benchmarks.compare;

import java.io.IOException;
import sandstore.lab.bench.OperationKind;

/**
 * A part of the work of a transfer, without a store. Its rate is a limit for a store that does it.
 */
interface BareTask {
  int COPIES = 3;
  int CHUNKS_AT_ONCE = 4;
  int CHUNK_BYTES = 8 << 20;

  /** The name of its row in the table. */
  String name();

  /** The transfer whose limit it is. */
  OperationKind kind();

  /** Writes the files that {@link #seconds} reads. */
  default void prepare(long bytes) throws IOException {}

  /**
   * Moves the bytes once, and returns the seconds for that. Its files stay until {@link
   * #deleteFiles}.
   *
   * @param bytes a multiple of {@link #CHUNK_BYTES}
   */
  double seconds(long bytes) throws IOException, InterruptedException;

  void deleteFiles() throws IOException;
}
