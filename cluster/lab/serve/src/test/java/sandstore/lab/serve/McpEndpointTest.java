// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class McpEndpointTest {
  @TempDir Path folder;

  private static ServedLab.Answer call(ServedLab lab, String key, String tool, String... more)
      throws IOException {
    return post(lab, key, tool, request(tool, "{\"remote\":\"/a\"}"), more);
  }

  private static ServedLab.Answer post(
      ServedLab lab, String key, String tool, String body, String... more) throws IOException {
    var usual =
        Stream.of(
            "content-type",
            "application/json",
            "mcp-protocol-version",
            "2026-07-28",
            "mcp-method",
            "tools/call",
            "mcp-name",
            tool);
    return lab.api(
        key, "POST", "/mcp", body, Stream.concat(usual, Stream.of(more)).toArray(String[]::new));
  }

  @Test
  void onlyAProperRequestWithTheActingKeyChangesTheStore() throws IOException {
    try (ServedLab lab = new ServedLab(folder, "up basic")) {
      assertThat(call(lab, "mcp", "ls").body()).contains("serve mcp");
      assertThat(lab.ok("serve mcp"))
          .contains(lab.server().settings.token("mcp"))
          .doesNotContain(lab.server().settings.token("mcp-act"));
      assertThat(lab.send("POST", "/mcp", Map.of(), "{}").status()).isEqualTo(401);
      assertThat(call(lab, "api", "mkdir").status()).isEqualTo(403);
      assertThat(call(lab, "mcp", "mkdir").status()).isEqualTo(400);
      assertThat(lab.api("mcp-act", "POST", "/api/run", "mkdir /a").status()).isEqualTo(403);
      assertThat(lab.api("mcp", "GET", "/mcp", "").status()).isEqualTo(405);
      assertThat(
              lab.api(
                      "mcp",
                      "POST",
                      "/mcp",
                      " ".repeat(200_000),
                      "content-type",
                      "application/json")
                  .status())
          .isEqualTo(413);
      String batch = "[{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"ping\"}]";
      assertThat(lab.api("mcp", "POST", "/mcp", batch, "content-type", "application/json").body())
          .startsWith("[{")
          .contains("\"result\"");
      var refusals =
          Map.of(
              "origin",
              403,
              "host",
              403,
              "content-type",
              415,
              "mcp-name",
              400,
              "mcp-method",
              400,
              "mcp-protocol-version",
              400);
      for (var header : refusals.entrySet()) {
        assertThat(call(lab, "mcp-act", "mkdir", header.getKey(), "other.invalid").status())
            .as(header.getKey())
            .isEqualTo(header.getValue());
      }
      assertThat(call(lab, "mcp", "ls").body()).contains("\"isError\":true");

      assertThat(call(lab, "mcp-act", "mkdir").body()).contains("\"isError\":false");
      assertThat(call(lab, "mcp", "ls").body()).contains("\"isError\":false");
      aDisconnectCancelsTheCall(lab);
    }
  }

  private static String request(String tool, String arguments) {
    return """
    {"jsonrpc":"2.0","id":1,"method":"tools/call","params":{"name":"%s","arguments":%s,
     "_meta":{"io.modelcontextprotocol/protocolVersion":"2026-07-28",
              "io.modelcontextprotocol/clientCapabilities":{}}}}
    """
        .formatted(tool, arguments);
  }

  private static void aDisconnectCancelsTheCall(ServedLab lab) throws IOException {
    lab.ok("cut client -> node1");
    String slow = request("ls", "{\"remote\":\"/a\",\"timeout\":\"1s\"}");
    assertThat(post(lab, "mcp", "ls", slow).body()).contains("no answer within 1 s");

    // The timeout of the read comes before the limit of a call, and would end it with another code.
    String body = request("ls", "{\"remote\":\"/gone\",\"timeout\":\"30s\"}");
    String head =
        String.join(
            "\r\n",
            "POST /mcp HTTP/1.1",
            "host: " + lab.uri("").getAuthority(),
            "authorization: Bearer " + lab.server().settings.token("mcp"),
            "content-type: application/json",
            "content-length: " + body.length(),
            "mcp-protocol-version: 2026-07-28",
            "mcp-method: tools/call",
            "mcp-name: ls");
    try (Socket socket =
        new Socket(InetAddress.getLoopbackAddress(), lab.server().names().port())) {
      socket.getOutputStream().write((head + "\r\n\r\n" + body).getBytes(StandardCharsets.UTF_8));
      await().untilAsserted(() -> assertThat(lab.ok("events --all")).contains("/gone"));
    }
    await()
        .untilAsserted(
            () -> assertThat(lab.ok("events --all")).containsPattern("/gone.*cancelled"));
  }
}
