// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.RequiredTool;

final class SourceCommitTest {
  private static final String COMMIT =
      "git add file && git -c user.name=A -c user.email=a@example.org commit -m change"
          + " && git rev-parse --short=8 HEAD >hash";

  @TempDir Path checkout;

  @BeforeEach
  void createRepository() throws Exception {
    RequiredTool.check(shell("git init && echo one >file") == 0, "git is not installed");
  }

  @Test
  void itFollowsEachChangeAndIgnoresTags() throws Exception {
    assertThat(shell(COMMIT + " && git -c user.name=A -c user.email=a@example.org tag -m one v1"))
        .isZero();
    assertThat(SourceCommit.ofCheckout(checkout)).isEqualTo(hash());
    Files.writeString(checkout.resolve("file"), "changed");
    assertThat(SourceCommit.ofCheckout(checkout)).isEqualTo(hash() + "-dirty");
    assertThat(shell(COMMIT)).isZero();
    assertThat(SourceCommit.ofCheckout(checkout)).isEqualTo(hash());
  }

  @Test
  void sourcesWithoutACommitOfTheirOwnHaveNone() throws Exception {
    assertThat(SourceCommit.ofCheckout(checkout)).isEmpty();
    assertThat(shell(COMMIT + " && mkdir unpacked")).isZero();
    assertThat(SourceCommit.ofCheckout(checkout.resolve("unpacked"))).isEmpty();
  }

  private String hash() throws Exception {
    return Files.readString(checkout.resolve("hash")).strip();
  }

  /** Runs without the user's settings of Git, and returns the exit status. */
  private int shell(String line) throws Exception {
    ProcessBuilder command =
        new ProcessBuilder("sh", "-c", line)
            .directory(checkout.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD);
    command.environment().keySet().removeIf(name -> !name.equals("PATH"));
    return command.start().waitFor();
  }
}
