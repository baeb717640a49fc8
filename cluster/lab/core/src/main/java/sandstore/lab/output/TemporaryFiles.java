// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.output;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** The temporary files of the open drafts. Those that a signal leaves behind are deleted. */
final class TemporaryFiles {
  private static final Set<Path> OPEN = ConcurrentHashMap.newKeySet();
  private static volatile boolean exiting;

  static {
    try {
      Runtime.getRuntime().addShutdownHook(new Thread(TemporaryFiles::onExit, "delete drafts"));
    } catch (IllegalStateException alreadyExiting) {
      exiting = true;
    }
  }

  private TemporaryFiles() {}

  /** A short, random name. With a suffix, the name of the file itself could become too long. */
  static Path nameIn(Path folder) {
    return folder.resolve("." + Long.toHexString(ThreadLocalRandom.current().nextLong()) + ".part");
  }

  /**
   * @param permissions null leaves them to the umask
   */
  static OutputStream create(Path file, @Nullable Set<PosixFilePermission> permissions)
      throws IOException {
    OPEN.add(file);
    if (exiting) {
      file.toFile().deleteOnExit();
    }
    if (permissions == null) {
      return Files.newOutputStream(file, CREATE_NEW);
    }
    Files.createFile(
        file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    OutputStream out = Files.newOutputStream(file, WRITE);
    try {
      Files.setPosixFilePermissions(file, permissions);
    } catch (FileSystemException unsupported) {
      // A file system such as FAT has no permissions.
    }
    return out;
  }

  static void delete(Path file) throws IOException {
    Files.deleteIfExists(file);
    forget(file);
  }

  static void forget(Path file) {
    OPEN.remove(file);
  }

  /** Java deletes these files after all hooks, so a hook can still let a command finish. */
  private static void onExit() {
    exiting = true;
    OPEN.forEach(file -> file.toFile().deleteOnExit());
  }
}
