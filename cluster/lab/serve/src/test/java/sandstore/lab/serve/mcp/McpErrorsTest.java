// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import sandstore.lab.syntax.UsageException;

class McpErrorsTest {
  private static String call(String tool, String text, int id) {
    return "{'method':'tools/call','params':{'arguments':{'id':'%s'},'name':'%s'},'jsonrpc':'2.0','id':%s}\n"
        .formatted(text, tool, id)
        .replace('\'', '"');
  }

  @Test
  void eachErrorHasItsIdAndNamesTheTool() throws Exception {
    String in = call("put", "x".repeat(200_000), 7) + call("nope", "", 8) + call("status", "", 9);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    McpStdio.serve(
        () -> {
          throw new UsageException("no lab runs");
        },
        true,
        new ByteArrayInputStream(in.getBytes(StandardCharsets.UTF_8)),
        new PrintStream(out, true, StandardCharsets.UTF_8));
    assertThat(out.toString(StandardCharsets.UTF_8).lines())
        .satisfiesExactlyInAnyOrder(
            line -> assertThat(line).contains("\"id\":7", "the call of put is too large"),
            line -> assertThat(line).contains("\"id\":8", "no tool nope"),
            line -> assertThat(line).contains("\"id\":9", "\"tool\":\"status\""));
  }
}
