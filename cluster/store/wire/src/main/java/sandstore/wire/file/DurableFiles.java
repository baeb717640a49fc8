// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.file;

import java.io.IOException;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Makes changes of local files survive a power failure. An interrupt does not stop these calls. */
public final class DurableFiles {
  private DurableFiles() {}

  /**
   * Forces a file, renames it atomically, and forces the new name. After a power failure the target
   * has its old content or all of the new one.
   *
   * @throws IOException if the target is unchanged
   */
  public static void rename(Path from, Path to) throws IOException {
    force(from);
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    forceName(to);
  }

  /** Forces the content of a file, or the entries of a folder. */
  public static void force(Path file) throws IOException {
    OpenOption mode =
        Files.isRegularFile(file) && Files.isWritable(file)
            ? StandardOpenOption.WRITE
            : StandardOpenOption.READ;
    // An interrupt would close a FileChannel.
    try (var channel = AsynchronousFileChannel.open(file, mode)) {
      channel.force(true);
    }
  }

  /** Forces the folder of a file that was made, renamed or deleted, if the system can do that. */
  public static void forceName(Path file) {
    try {
      force(file.toAbsolutePath().resolveSibling("."));
    } catch (IOException unsupported) {
      // Some file systems cannot force a folder. The change has happened, so it is no failure.
    }
  }

  /**
   * Like {@link #rename} if the target exists. Otherwise it does not wait for the disk: no old
   * content is at risk, and the store still has the downloaded file.
   */
  public static void renameDownload(Path from, Path to) throws IOException {
    if (Files.exists(to)) {
      rename(from, to);
    } else {
      Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    }
  }
}
