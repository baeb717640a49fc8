// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve.mcp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import sandstore.lab.CommandCatalog;

final class McpBatchTest {
  private static final String PING = "{'jsonrpc':'2.0','id':1,'method':'ping'}";
  private static final String NOTE = "{'jsonrpc':'2.0','method':'notifications/initialized'}";

  @Test
  void theResponsesOfABatchShareOneLine() throws Exception {
    assertThat(
            responses("2025-03-26", "[" + PING + "," + NOTE + ",7," + PING.replace("1", "2") + "]"))
        .singleElement()
        .asString()
        .startsWith("[")
        .contains("\"id\":1,\"result\"", "\"id\":2,\"result\"")
        .containsOnlyOnce("-32600");
  }

  @Test
  void notificationsGetNoResponse() throws Exception {
    assertThat(responses("2025-03-26", "[" + NOTE + "]")).isEmpty();
  }

  @Test
  void anEmptyBatchAndALaterRevisionGetOneError() throws Exception {
    assertThat(responses("2025-03-26", "[]"))
        .singleElement()
        .asString()
        .startsWith("{")
        .contains("-32600");
    assertThat(responses("2025-06-18", "[" + PING + "]"))
        .singleElement()
        .asString()
        .startsWith("{")
        .contains("-32600");
  }

  @Test
  void valuesAreReadAsJsonSchemaDefinesThem() {
    CommandCatalog catalog = CommandCatalog.load();
    CommandTool events = new CommandTool(catalog.spec("events").orElseThrow());
    assertThat(events.line(Map.of("limit", 5.0))).isEqualTo(events.line(Map.of("limit", 5)));
    assertThatThrownBy(() -> events.line(Map.of("limit", 5.5)))
        .hasMessageContaining("whole number");
    String longest = Character.toString(0x1F600).repeat(16_384);
    assertThat(
            new CommandTool(catalog.spec("put").orElseThrow())
                .line(Map.of("remote", "/a", "text", longest)))
        .contains(longest);
  }

  /** The lines of the server, without the response to the handshake. */
  private static List<String> responses(String revision, String batch) throws Exception {
    String handshake =
        "{'jsonrpc':'2.0','id':'hello','method':'initialize','params':{'protocolVersion':'"
            + revision
            + "','capabilities':{},'clientInfo':{'name':'test','version':'1'}}}\n";
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    McpStdio.serve(
        () -> {
          throw new AssertionError("no tool is called");
        },
        false,
        new ByteArrayInputStream((handshake + batch).replace('\'', '"').getBytes(UTF_8)),
        new PrintStream(out, true, UTF_8));
    return out.toString(UTF_8).lines().filter(line -> !line.contains("\"hello\"")).toList();
  }
}
