// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve.mcp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.SynchronousQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import sandstore.lab.CommandCatalog;
import sandstore.lab.attach.ConfinedSession;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.syntax.CommandLineParser;
import sandstore.lab.syntax.Statement;
import sandstore.lab.syntax.Word;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Lines, answers and limits of tools, without a lab. */
final class ToolsTest {
  private static final CommandCatalog COMMANDS = CommandCatalog.load();
  private static final McpCatalog CATALOG = McpCatalog.of(COMMANDS::spec, true);

  private static CommandTool tool(String name) {
    return (CommandTool) CATALOG.tool(name).orElseThrow();
  }

  @Test
  void noValueBecomesACommandOrAnOption() {
    for (String value :
        List.of(
            "/a; down",
            "/a\ndown",
            "/a &",
            "'; down; '",
            "\"'; down \\",
            "--recursive",
            "-r",
            "--",
            "--json",
            "-h",
            "@file",
            "#",
            "")) {
      List<Statement> statements =
          CommandLineParser.parse(tool("rm").line(Map.of("remote", value)));
      assertThat(statements)
          .singleElement()
          .matches(one -> !one.background() && !one.asksForJson());
      String[] words =
          statements.get(0).arguments().stream().map(Word::text).toArray(String[]::new);
      var parsed = COMMANDS.find("rm").orElseThrow().parseArgs(words);
      assertThat(parsed.matchedOptions()).isEmpty();
      assertThat(parsed.matchedPositionalValue(0, "none")).isEqualTo(value);
    }
  }

  @Test
  void falseLeavesAFlagOff() {
    var statement =
        CommandLineParser.parse(tool("rm").line(Map.of("remote", "/a", "recursive", false))).get(0);
    var parsed =
        COMMANDS
            .find("rm")
            .orElseThrow()
            .parseArgs(statement.arguments().stream().map(Word::text).toArray(String[]::new));
    assertThat(parsed.matchedOptionValue("--recursive", false)).isFalse();
  }

  @Test
  void badArgumentsDoNotReachTheLab() {
    try (var runner =
        new ToolRunner(
            () -> {
              throw new AssertionError("connected");
            },
            ToolRunner.TIME_LIMIT)) {
      assertThat(
              List.of(
                  runner.call(tool("kill"), null),
                  runner.call(tool("kill"), Map.of("target", "node1; down")),
                  runner.call(tool("kill"), Map.of("target", List.of("node1"))),
                  runner.call(tool("heal"), Map.of("link", " ")),
                  runner.call(tool("events"), Map.of("follow", true)),
                  runner.call(tool("events"), Map.of("all", "yes")),
                  runner.call(tool("events"), Map.of("limit", 501)),
                  runner.call(tool("events"), Map.of("grep", "x".repeat(20_000))),
                  runner.call(tool("put"), Map.of("remote", "notes.txt")),
                  runner.call(
                      tool("put"), Map.of("local", "notes.txt", "remote", "/a", "text", ""))))
          .allSatisfy(answer -> assertThat(answer.text()).contains("refused", "did not happen"));
    }
  }

  @Test
  void aChangeWithoutAnAnswerMayHaveHappened() {
    try (var runner = new ToolRunner(ToolsTest::neverConnect, Duration.ZERO)) {
      assertThat(runner.call(tool("heal"), Map.of()).text())
          .contains("unknown", "may have happened");
      assertThat(runner.call(tool("status"), Map.of()).text())
          .contains("failed", "Nothing changed");
    }
  }

  private static ConfinedSession neverConnect() throws InterruptedException {
    return new SynchronousQueue<ConfinedSession>().take();
  }

  @Test
  void aLongAnswerKeepsBothEndsAndSaysSo() {
    var data =
        Map.<String, Object>of(
            "list",
            IntStream.range(0, 50_000).boxed().toList(),
            "text",
            "first" + "\u202e".repeat(100_000) + "last");
    assertThat(ToolAnswer.of(CommandResult.OK, false, data, 7).text())
        .contains("truncated", "[0,1,", "49999]", "\"first", "last\"", "left out")
        .hasSizeLessThan(ToolAnswer.MAX_CHARACTERS + 500);
  }

  @Test
  void badLinesAndACancelledCallDoNotEndTheServer() throws Exception {
    String lines =
        """
        no JSON

        []
        %s
        {"jsonrpc":"2.0","id":1,"method":"ping","params":{"x":"%s"}}
        {"jsonrpc":"2.0","id":2,"method":"tools/call","params":{"name":"status"}}
        {"jsonrpc":"2.0","method":"notifications/cancelled","params":{"requestId":2}}
        {"jsonrpc":"2.0","id":3,"method":"tools/call","params":{"name":"status","arguments":7}}
        {"jsonrpc":"2.0","id":4,"method":"ping"}
        """
            .formatted("[".repeat(5000), "x".repeat(1 << 20));
    var out = new ByteArrayOutputStream();
    McpStdio.serve(
        ToolsTest::neverConnect,
        false,
        new ByteArrayInputStream(lines.getBytes(UTF_8)),
        new PrintStream(out, false, UTF_8));
    List<JsonNode> responses =
        new ObjectMapper()
            .readerFor(JsonNode.class)
            .<JsonNode>readValues(out.toByteArray())
            .readAll();
    assertThat(responses)
        .map(r -> r.path("id") + ":" + r.at("/error/code"))
        .containsExactlyInAnyOrder(":-32700", ":-32600", ":-32700", "1:-32600", "3:-32602", "4:");
  }
}
