// SPDX-License-Identifier: Apache-2.0
package sandstore.wire;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Names the files of Linux's {@code /proc}. Each reader needs a fallback, because macOS has none.
 *
 * <p>If the environment variable {@code LAB_PORTABLE} is not empty, these files appear to be
 * missing, so the fallbacks can be tested on Linux. The shell scripts then avoid {@code /proc} and
 * {@code setsid}, too.
 */
public final class ProcFiles {
  private static final Path ROOT =
      Path.of(System.getenv().getOrDefault("LAB_PORTABLE", "").isEmpty() ? "/proc" : "/proc/none");

  private ProcFiles() {}

  /** Whether this system has the files, and they may be used. */
  public static boolean available() {
    return Files.exists(path("self/stat"));
  }

  /** A path below {@code /proc}, such as {@code self/stat}. The file may be missing. */
  public static Path path(String name) {
    return ROOT.resolve(name);
  }

  /** A file of one process, such as {@code status}. It may be missing. */
  public static Path path(long pid, String name) {
    return path(pid + "/" + name);
  }
}
