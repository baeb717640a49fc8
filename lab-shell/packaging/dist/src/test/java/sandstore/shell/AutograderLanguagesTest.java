// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import sandstore.RequiredTool;

/** Runs the long half of {@code .ci/check-autograders}. */
@Tag("prove")
final class AutograderLanguagesTest {
  @Test
  @Timeout(value = 18, unit = TimeUnit.MINUTES)
  void skeletonsAndSolutionsRunWithTheLanguagesOfEachService() throws Exception {
    RequiredTool.check(
        new ProcessBuilder("sh", "-c", "command -v micromamba").start().waitFor() == 0,
        "micromamba is not installed");
    Process check =
        new ProcessBuilder(
                "../../../.ci/check-autograders",
                LoopbackNodes.sharedLab().toString(),
                "--languages")
            .redirectErrorStream(true)
            .start();
    String output = new String(check.getInputStream().readAllBytes(), UTF_8);
    assertThat(check.waitFor()).as(output).isZero();
  }
}
