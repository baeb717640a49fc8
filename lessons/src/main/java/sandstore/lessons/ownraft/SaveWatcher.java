// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.ownraft;

import java.nio.file.Path;
import java.util.List;

/**
 * Waits until the learner saves a file. It polls, because shared folders and WSL report no changes.
 */
public final class SaveWatcher {
  private static final long POLL_MILLIS = 300;

  private final List<Path> files;
  private final List<Long> tested;

  /** Create it before the files are read, so that no save is missed. */
  public SaveWatcher(List<Path> files) {
    this.files = files;
    tested = times();
  }

  /** A time is 0 while the file is missing, as it is for a moment when some editors save. */
  private List<Long> times() {
    return files.stream().map(file -> file.toFile().lastModified()).toList();
  }

  /** Returns when a new version has stopped changing. */
  public void await() throws InterruptedException {
    List<Long> seen;
    do {
      seen = times();
      Thread.sleep(POLL_MILLIS);
    } while (seen.equals(tested) || seen.contains(0L) || !seen.equals(times()));
  }
}
