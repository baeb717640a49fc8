// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/**
 * Distinguishes a home from its copies, which have the same process ids and ports in their files.
 * The identity is the device and the inode of the lock file: a rename keeps it, and a copy does
 * not.
 */
public final class HomeIdentity {
  /** The name of the file that a running lab locks. */
  public static final String LOCK_FILE = "lab.lock";

  private HomeIdentity() {}

  /**
   * Returns one line of text. It does not open the file, because a close would release the lock.
   *
   * @throws java.nio.file.NoSuchFileException if no lab has used this home
   */
  public static String of(Path home) throws IOException {
    Path lock = home.resolve(LOCK_FILE);
    Object key = Files.readAttributes(lock, BasicFileAttributes.class).fileKey();
    return key != null ? key.toString() : lock.toRealPath().toUri().toASCIIString();
  }
}
