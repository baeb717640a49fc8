// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.doctor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import sandstore.wire.error.FileErrors;

/**
 * A folder into which JLine and Zstandard unpack their native libraries. If they cannot load from
 * there, the prompt has no line editing, and compression fails.
 */
public record TemporaryFolder(Path path) {
  /** The folder that Java uses by default. */
  public static TemporaryFolder ofSystem() {
    return new TemporaryFolder(Path.of(System.getProperty("java.io.tmpdir")));
  }

  /** Why no library can load from this folder; empty if one can. It tries with an empty file. */
  public Optional<String> problem() {
    // A random name would cost each start the setup of SecureRandom.
    Path probe = path.resolve(".sandstore-probe-" + System.nanoTime());
    try {
      Files.createFile(probe);
      try {
        var unused = probe.toFile().setExecutable(true);
        return Files.isExecutable(probe)
            ? Optional.empty()
            : Optional.of("it cannot hold programs (noexec)");
      } finally {
        Files.delete(probe);
      }
    } catch (IOException e) {
      return Optional.of(FileErrors.describe(e));
    }
  }

  /** Makes both libraries use this folder. Call it before they load. */
  public void useForLibraries() {
    System.setProperty("jline.tmpdir", path.toString());
    System.setProperty("ZstdTempFolder", path.toString());
  }
}
