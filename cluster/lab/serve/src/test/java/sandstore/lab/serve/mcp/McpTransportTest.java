// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve.mcp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.Test;
import sandstore.lab.attach.ConfinedSession;
import sandstore.lab.syntax.UsageException;

final class McpTransportTest {
  private static final String STATELESS =
      ",'_meta':{'io.modelcontextprotocol/protocolVersion':'2026-07-28',"
          + "'io.modelcontextprotocol/clientCapabilities':{}}";

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  private static String request(int id, String method, String params) {
    return "{'jsonrpc':'2.0','id':%s,'method':'%s','params':{%s}}\n"
        .formatted(id, method, params)
        .replace('\'', '"');
  }

  /** Each call fails after {@code beforeFailure}. */
  private List<String> responses(String requests, Runnable beforeFailure) throws Exception {
    ConfinedSession.Connector lab =
        () -> {
          beforeFailure.run();
          throw new UsageException("no lab runs");
        };
    McpStdio.serve(
        lab,
        false,
        new ByteArrayInputStream(requests.getBytes(UTF_8)),
        new PrintStream(out, true, UTF_8));
    return out.toString(UTF_8).lines().toList();
  }

  @Test
  void aPingOvertakesTheCallsThatRun() throws Exception {
    StringBuilder requests = new StringBuilder();
    for (int id = 1; id <= ToolRunner.THREADS; id++) {
      requests.append(request(id, "tools/call", "'name':'status'"));
    }
    assertThat(
            responses(
                requests + request(99, "ping", ""),
                () -> await().dontCatchUncaughtExceptions().until(() -> out.size() > 0)))
        .first()
        .asString()
        .contains("\"id\":99,\"result\"");
  }

  @Test
  void aFailedReadOfAResourceIsAnErrorInEachRevision() throws Exception {
    String uri = "'uri':'sandstore://view'";
    assertThat(
            responses(
                request(1, "resources/read", uri) + request(2, "resources/read", uri + STATELESS),
                () -> {}))
        .hasSize(2)
        .allSatisfy(line ->
            assertThat(line)
                .contains("-32603", "sandstore://view could not be read", "no lab runs"));
  }
}
