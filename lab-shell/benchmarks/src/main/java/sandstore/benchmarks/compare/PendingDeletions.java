package sandstore.benchmarks.compare;

import java.io.File;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Waits until both stores have deleted their old replicas. They do that in the background, and on a
 * shared disk the deletions of one store would slow a pass of the other.
 *
 * @param files counts the files of both stores
 */
record PendingDeletions(LongSupplier files, Pause second) {
  /** A node empties its trash every 10 s. A datanode gets its deletions within 6 s. */
  static final int QUIET_SECONDS = 11;

  static final int MAX_SECONDS = 300;

  /** Lets one second pass. */
  interface Pause {
    void take() throws InterruptedException;
  }

  /** Watches a folder with the data of both stores. */
  static PendingDeletions below(Path folder) {
    return new PendingDeletions(() -> count(folder.toFile()), () -> TimeUnit.SECONDS.sleep(1));
  }

  /** Unlike {@code Files.walk}, this does not fail on a file that disappears. */
  private static long count(File file) {
    File[] children = file.listFiles();
    if (children == null) {
      return 1;
    }
    long count = 0;
    for (File child : children) {
      count += count(child);
    }
    return count;
  }

  /**
   * Waits until the number of files has not changed for {@link #QUIET_SECONDS}.
   *
   * @return false if it still changes after {@link #MAX_SECONDS}
   */
  boolean await() throws InterruptedException {
    long before = files.getAsLong();
    int quiet = 0;
    for (int waited = 0; waited < MAX_SECONDS && quiet < QUIET_SECONDS; waited++) {
      second.take();
      long now = files.getAsLong();
      quiet = now == before ? quiet + 1 : 0;
      before = now;
    }
    return quiet == QUIET_SECONDS;
  }
}
