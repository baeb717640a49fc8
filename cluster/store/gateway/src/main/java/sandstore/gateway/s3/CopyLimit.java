package sandstore.gateway.s3;

import java.util.concurrent.Semaphore;

/**
 * Limits the memory of copies. A put holds two chunks, and a large copy holds a third one that it
 * reads. So only two large copies run at once, and the others wait in order. Thread-safe.
 */
final class CopyLimit {
  /** A copy of this size holds at most the 16 MiB of any transfer. */
  static final long SMALL_BYTES = 8 << 20;

  private static final int MAX_LARGE = 2;

  private final Semaphore large = new Semaphore(MAX_LARGE, true);

  /** The transfer of a copy. */
  interface Copy<R> {
    R run() throws InterruptedException;
  }

  <R> R run(long bytes, Copy<R> copy) throws InterruptedException {
    if (bytes <= SMALL_BYTES) {
      return copy.run();
    }
    large.acquire();
    try {
      return copy.run();
    } finally {
      large.release();
    }
  }
}
