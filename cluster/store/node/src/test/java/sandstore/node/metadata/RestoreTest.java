// SPDX-License-Identifier: Apache-2.0
package sandstore.node.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A restore returns the removed file as it was, or fails. */
final class RestoreTest {
  private static String restoreAfter(int format, String removal, String restore) {
    Trace trace = new Trace();
    String script =
        "format %s; open alice 60000; mkdir /v; policy /v versions=5; put /v/f a1 10; put /v/f a2 20; policy /v versions=0; %s"
            .formatted(format, removal);
    assertThat(trace.run(script.replace(';', '\n'))).doesNotContain("failed");
    return trace.run(restore);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rm /v/f",
        "rm -r /v",
        "policy /v versions=5; rm /v/f; policy /v versions=0; put /v/f a3 30; rm /v/f",
        "policy /v versions=5; put /v/g a3 30; put /v/g a4 40; mv -f /v/f /v/g"
      })
  void anOlderVersionDoesNotPassForOneThatWasNotKept(String removal) {
    assertThat(restoreAfter(7, removal, "restore /v/f"))
        .contains("failed NOT_FOUND", "was not kept", "--version");
    assertThat(restoreAfter(7, removal, "restore /v/f 1")).contains("committed /v/f 10");
  }

  @Test
  void anEntryOfFormat6StillRestoresTheOlderVersion() {
    assertThat(restoreAfter(6, "rm /v/f", "restore /v/f")).contains("committed /v/f 10");
  }
}
