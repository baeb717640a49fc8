// SPDX-License-Identifier: Apache-2.0
package sandstore.junit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Saves the request log and the replay of a failed test, and prints a report. */
final class TestEvidence {
  /** The JUnit configuration parameter that names the folder. */
  private static final String PARAMETER = "sandstore.evidence";

  private static final int MAX_NAME = 150;

  private TestEvidence() {}

  /**
   * A failure here does not replace the failure of the test.
   *
   * @param isLastUse whether no other test uses the lab, so that its open requests may be ended
   */
  static void keep(SandstoreLab lab, ExtensionContext test, boolean isLastUse) {
    String name =
        (test.getRequiredTestClass().getSimpleName()
                + test.getTestMethod().map(method -> "." + method.getName()).orElse(""))
            .replaceAll("[^\\w.]", "_");
    String usual =
        Files.isDirectory(Path.of("build")) && !Files.isDirectory(Path.of("target"))
            ? "build/sandstore"
            : "target/sandstore";
    try {
      if (isLastUse) {
        lab.endRequests();
      }
      Path parent =
          Files.createDirectories(Path.of(test.getConfigurationParameter(PARAMETER).orElse(usual)));
      Path folder =
          Files.createTempDirectory(
              parent, name.substring(0, Math.min(MAX_NAME, name.length())) + "-");
      lab.keepEvidence(folder).forEach(line -> System.err.println("sandstore: " + line));
    } catch (IOException | AssertionError e) {
      System.err.println(
          "sandstore: the evidence of " + name + " cannot be kept: " + e.getMessage());
    }
  }
}
