// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import sandstore.RequiredTool;

/** Finds or builds the lab of an earlier release. */
final class ReleasedLab {
  private ReleasedLab() {}

  /**
   * Returns the launcher that {@code -Dreleased.lab} names. Without that property, it builds the
   * commit in {@code target}. If that fails, the test is skipped, except in CI.
   */
  static Path launcher(String commit) throws IOException, InterruptedException {
    String given = System.getProperty("released.lab");
    if (given != null) {
      assertThat(Path.of(given)).as("-Dreleased.lab").isExecutable();
      return Path.of(given).toAbsolutePath();
    }
    Path folder = Files.createDirectories(Path.of("target", "release-" + commit).toAbsolutePath());
    Path log = folder.resolveSibling("release-" + commit + ".log");
    String script =
        """
        set -e
        if [ ! -f "$2/lab-shell/lab" ]; then
          git -C ../../.. archive --output "$2.tar" "$1"
          tar -xf "$2.tar" -C "$2"
        fi
        "$2/lab-shell/lab" --help
        """;
    Process build =
        new ProcessBuilder("sh", "-c", script, "sh", commit, folder.toString())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    build.getOutputStream().close();
    RequiredTool.check(
        build.waitFor() == 0,
        "%s cannot be built; see %s, or name its launcher with -Dreleased.lab"
            .formatted(commit, log));
    return folder.resolve("lab-shell/lab");
  }
}
