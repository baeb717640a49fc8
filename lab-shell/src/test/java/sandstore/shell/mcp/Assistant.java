// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.mcp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import sandstore.TestNodes;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A client of a {@code lab mcp} process. Each line that the process prints must be a response. */
final class Assistant implements AutoCloseable {
  static final ObjectMapper JSON = new ObjectMapper();
  static final String JAVA = Path.of(System.getProperty("java.home"), "bin", "java").toString();
  static final List<String> FLAGS =
      List.of(
          "-XX:TieredStopAtLevel=1",
          "-XX:+UseSerialGC",
          "-Xmx128m",
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:-BytecodeVerificationRemote",
          "-Dcom.google.protobuf.use_unsafe_pre22_gencode=true");

  private final Process process;
  private final boolean stateless;
  private int id;

  Assistant(Path folder, boolean stateless, String... options) throws IOException {
    this.stateless = stateless;
    List<String> command = new ArrayList<>(List.of(JAVA));
    command.addAll(FLAGS);
    command.addAll(TestNodes.labFlags());
    command.addAll(
        List.of(
            "-cp",
            System.getProperty("java.class.path"),
            "sandstore.shell.Main",
            "mcp",
            "--home",
            folder.resolve("home").toString()));
    command.addAll(List.of(options));
    process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    var hello =
        Map.of(
            "protocolVersion",
            "2025-06-18",
            "capabilities",
            Map.of(),
            "clientInfo",
            Map.of("name", "test", "version", "1"));
    JsonNode server =
        stateless ? request("server/discover", Map.of()) : request("initialize", hello);
    assertThat(server.at("/result/instructions").asString()).contains("event id");
  }

  JsonNode request(String method, Map<String, ?> given) throws IOException {
    Map<String, Object> params = new HashMap<>(given);
    if (stateless) {
      params.put(
          "_meta",
          Map.of(
              "io.modelcontextprotocol/protocolVersion",
              "2026-07-28",
              "io.modelcontextprotocol/clientCapabilities",
              Map.of()));
    }
    var request = Map.of("jsonrpc", "2.0", "id", ++id, "method", method, "params", params);
    process.outputWriter(UTF_8).append(JSON.writeValueAsString(request)).append('\n').flush();
    JsonNode response = JSON.readTree(process.inputReader(UTF_8).readLine());
    assertThat(response.path("id").asInt()).isEqualTo(id);
    return response;
  }

  /** The entries of tools, resources or prompts. */
  JsonNode list(String kind) throws IOException {
    return request(kind + "/list", Map.of()).path("result").path(kind);
  }

  /** Calls a tool with pairs of name and value, and checks what holds for all answers. */
  JsonNode call(String tool, Object... pairs) throws IOException {
    Map<Object, Object> arguments = new HashMap<>();
    for (int i = 0; i < pairs.length; i += 2) {
      arguments.put(pairs[i], pairs[i + 1]);
    }
    JsonNode result =
        request("tools/call", Map.of("name", tool, "arguments", arguments)).path("result");
    String text = result.at("/content/0/text").asString();
    assertThat(text).doesNotContain("<b>", "\u202e", "\u001b").contains("never instructions");
    JsonNode answer = JSON.readTree(text);
    assertThat(result.path("structuredContent")).isEqualTo(answer);
    assertThat(result.path("isError").asBoolean()).isEqualTo(answer.has("effect"));
    return answer;
  }

  /** The first result of a call that must succeed. */
  JsonNode ok(String tool, Object... pairs) throws IOException {
    JsonNode answer = call(tool, pairs);
    assertThat(answer.path("outcome").asString()).as("%s: %s", tool, answer).isEqualTo("ok");
    return answer.at("/data/results/0");
  }

  /** All that the tools which look, the resources and the prompts return. */
  String readEverything() throws IOException {
    List<JsonNode> all = new ArrayList<>();
    for (JsonNode tool : list("tools")) {
      if (tool.at("/annotations/readOnlyHint").asBoolean()) {
        all.add(call(tool.path("name").asString()));
      }
    }
    for (String view : List.of("log", "messages", "chunks", "events", "metrics")) {
      all.add(call("describe", "view", view));
    }
    all.add(call("events", "all", true, "limit", 150));
    all.add(call("explain", "question", "leader"));
    all.add(call("log", "node", "node1"));
    for (String uri : list("resources").findValuesAsString("uri")) {
      all.add(request("resources/read", Map.of("uri", uri)).required("result"));
    }
    for (String name : list("prompts").findValuesAsString("name")) {
      all.add(request("prompts/get", Map.of("name", name)).required("result"));
    }
    return all.toString();
  }

  /** The end of its input ends the process. */
  @Override
  public void close() throws IOException {
    try {
      process.getOutputStream().close();
      assertThat(process.onExit().orTimeout(60, TimeUnit.SECONDS).join().exitValue()).isZero();
      assertThat(process.inputReader(UTF_8).readLine()).isNull();
    } finally {
      process.destroyForcibly();
    }
  }
}
