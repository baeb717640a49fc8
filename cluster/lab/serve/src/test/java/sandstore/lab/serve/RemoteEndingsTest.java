// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Strings;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lab.syntax.LineLimits;

/** REST and MCP report no success for a job that waits, and REST has the limits of all lines. */
@Tag("slow")
final class RemoteEndingsTest {
  private static final String PUT =
      """
      {"jsonrpc":"2.0","id":1,"method":"tools/call",
       "params":{"name":"put","arguments":{"remote":"/m","text":"hello"}}}
      """;

  @TempDir private Path folder;

  @Test
  void aCallerLearnsHowItsCommandHasEnded() throws IOException {
    try (ServedLab lab = new ServedLab(folder, "up basic")) {
      lab.ok("serve mcp --act; mkdir /first; clock stop");
      assertThat(lab.api("mcp-act", "POST", "/mcp", PUT, "content-type", "application/json").body())
          .contains("unknown", "job 1 has not ended", "\"isError\":true");
      assertThat(run(lab, "mkdir /a").status()).isEqualTo(202);
      assertThat(run(lab, "cat /missing; clock run").status()).isEqualTo(400);
      assertThat(run(lab, "wait job 1; wait job 2").body()).contains("\"put\"", "\"mkdir\"");

      assertThat(run(lab, "clock stop; cat /m &").status()).isEqualTo(200);
      assertThat(run(lab, "clock run; wait job 4").body()).contains("hello");
      assertThat(run(lab, "stat /m &; wait job 5").body()).containsOnlyOnce("\"stat\"");
      lab.ok("clock stop; cat /m &");
      assertThat(run(lab, "clock run; wait job 6").body())
          .as("a job of the prompt")
          .doesNotContain("hello");

      String longest = Strings.padEnd("put /long --text ", LineLimits.MAX_LENGTH, 'x');
      assertThat(run(lab, longest).status()).isEqualTo(200);
      assertThat(run(lab, longest + "x").body()).contains(LineLimits.TOO_LONG);
      assertThat(run(lab, "repeat 1 ".repeat(10_000) + "jobs").body())
          .contains(LineLimits.TOO_DEEP);
    }
  }

  private static ServedLab.Answer run(ServedLab lab, String line) throws IOException {
    return lab.api("api", "POST", "/api/run", line);
  }
}
