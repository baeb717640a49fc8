package sandstore.lab.compare;

import java.io.IOException;

/** A part of the work of a put, without a store. Its rate is a limit for any store that does it. */
interface BarePut {
  int COPIES = 3;
  int CHUNKS_AT_ONCE = 4;
  int CHUNK_BYTES = 8 << 20;

  /** The name of its row in the table. */
  String name();

  /**
   * Writes and forces three copies in new files, and returns the seconds for that. The files stay
   * until {@link #deleteFiles}.
   *
   * @param bytes a multiple of {@link #CHUNK_BYTES}
   */
  double seconds(long bytes) throws IOException, InterruptedException;

  void deleteFiles() throws IOException;
}
