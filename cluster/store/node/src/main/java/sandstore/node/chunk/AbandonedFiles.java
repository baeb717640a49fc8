// SPDX-License-Identifier: Apache-2.0
package sandstore.node.chunk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import sandstore.node.disk.Disk;

/** Deletes the files of failed or cancelled writes. Thread-safe. */
final class AbandonedFiles {
  private final Disk disk;
  private final Queue<Path> undeleted = new ConcurrentLinkedQueue<>();

  AbandonedFiles(Disk disk) {
    this.disk = disk;
  }

  /**
   * Deletes a file, if it exists. If that fails, {@link #retryDeletions} repeats it.
   *
   * @param file a name that this process never writes again
   */
  void delete(Path file) throws IOException {
    try {
      disk.delete(file);
    } catch (IOException e) {
      if (disk.exists(file)) {
        undeleted.add(file);
      }
      throw e;
    }
  }

  /**
   * Repeats the deletions that failed.
   *
   * @throws IOException the first failure. That file comes last in the next call
   */
  void retryDeletions() throws IOException {
    for (Path file = undeleted.poll(); file != null; file = undeleted.poll()) {
      delete(file);
    }
  }
}
