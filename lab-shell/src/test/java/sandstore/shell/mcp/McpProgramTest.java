// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.mcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.OnProcesses;
import tools.jackson.databind.JsonNode;

/** {@code lab mcp} as a process, beside a lab with real nodes. */
@Tag("slow")
final class McpProgramTest {
  /** How events and views name a fault that is not hidden, and the names of incidents. */
  private static final Pattern FAULT =
      Pattern.compile(
          "(?i)disk is (slow|full)|its clock|ahead|cut node|is cut|paused|wiped|fault_?set|bytes_?flipped|rpc_dropped|seed|-disk|one-way|corrupt-chunk|retry-storm");

  @TempDir Path folder;

  @Test
  void aTutorJoinsEachLabAndFindsNoAnswerOfTheLesson() throws Exception {
    try (Assistant tutor = new Assistant(folder, false)) {
      assertThat(tutor.list("tools"))
          .hasSize(14)
          .allMatch(tool -> tool.at("/annotations/readOnlyHint").asBoolean());
      assertNoTool(tutor, "kill", "put");
      assertThat(tutor.call("status").toString()).contains("no lab runs", "did not happen");
      assertThat(folder).isEmptyDirectory();
      try (LearnersLab first = new LearnersLab(folder)) {
        assertThat(tutor.ok("status").at("/lines/0").asString()).isEqualTo(first.type("status"));
      }
      assertThat(tutor.call("status").toString()).contains("no lab runs");
      try (LearnersLab second = new LearnersLab(folder)) {
        playLesson(second, tutor);
      }
    }
  }

  private void playLesson(LearnersLab lab, Assistant tutor) throws IOException {
    Files.copy(Path.of("src/test/resources/mcp/marked.md"), folder.resolve("marked.md"));
    lab.type("lesson start marked.md");
    assertThat(tutor.readEverything()).contains("How many nodes run?").doesNotContain("SECRET");
    assertThat(lab.type("answer a; hint")).contains("SECRET-hint");
    assertThat(lab.card()).contains("SECRET-line");
    assertThat(tutor.readEverything()).contains("Store a file.").doesNotContain("SECRET");
    lab.type("put --text a /a; wait files == 1");
    await().until(lab::card, panel -> panel.contains("TICKED"));
    assertThat(lab.type("next; back")).contains("SECRET-reason");
    assertThat(tutor.call("lesson").toString()).doesNotContain("SECRET");
  }

  @Test
  void anAssistantActsAndFindsNoHiddenFault() throws Exception {
    try (LearnersLab lab = new LearnersLab(folder);
        Assistant assistant = new Assistant(folder, true, "--act")) {
      assertThat(assistant.list("tools"))
          .filteredOn(tool -> tool.at("/annotations/destructiveHint").asBoolean())
          .hasSize(13);
      assertNoTool(
          assistant, "answer", "hint", "show", "skip", "incident", "serve", "next", "as", "repeat");
      lab.type("up raft");
      assertThat(assistant.ok("explain", "question", "leader").at("/because/0/eventId").asString())
          .matches("e[0-9]+");
      assertThat(assistant.ok("events").path("eventId").asString()).matches("e[0-9]+");
      storeOddTexts(assistant);
      searchForFault(lab, assistant, "clock");
      assertThat(assistant.ok("status").toString()).as("after the incident").containsPattern(FAULT);
      setFaults(assistant);
    }
  }

  private static void storeOddTexts(Assistant assistant) throws IOException {
    String name = "/d/<b>'\"; down & \u05d0";
    assertThat(assistant.call("mkdir", "remote", "/\u202e<b>").at("/data/error").asString())
        .contains("<b>");
    assistant.ok("mkdir", "remote", "/d");
    assertThat(
            assistant.call("put", "remote", name, "text", "--at=node1").path("outcome").asString())
        .isEqualTo("refused");
    for (String text :
        List.of(
            "",
            "--json",
            "\"a\"",
            "\u2013at=\u201cx\u201d",
            "<b>\u001b[31m\u202e'\"\\\n; down #")) {
      assistant.ok("put", "remote", name, "text", text);
      assertThat(assistant.ok("cat", "remote", name).path("text").asString()).isEqualTo(text);
    }
    assertThat(assistant.ok("ls", "remote", "/d").at("/entries/0/path").asString()).isEqualTo(name);
    assertThat(assistant.call("rm", "remote", "/d").toString()).contains("did not happen");
    assistant.ok("rm", "remote", "/d", "recursive", true);
  }

  private static void setFaults(Assistant assistant) throws IOException {
    assertThat(
            assistant
                .ok("clock", "action", "until \"topology == 'raft'\"")
                .path("state")
                .asString())
        .isEqualTo("stopped");
    assistant.ok("clock", "action", "run");
    assistant.ok("slow", "link", "node1 <-> node2 5ms");
    assistant.ok("cut", "link", "node1 -> node2");
    assistant.ok("partition", "group", "node1,node2 | node3");
    assistant.ok("heal");
    assistant.ok("kill", "target", "node3");
    assertThat(assistant.call("kill", "target", "node3").toString()).contains("did not happen");
    assertThat(assistant.call("kill", "target", "node2,node3").toString())
        .contains("\"outcome\":\"ok\"", "skipped: node3 is not running");
  }

  @Tag("faces")
  @OnProcesses
  @ParameterizedTest
  @ValueSource(
      strings = {
        "corrupt-chunk",
        "full-disk",
        "one-way-cut",
        "paused-leader",
        "retry-storm",
        "slow-disk",
        "wiped-follower"
      })
  void noOtherIncidentIsRevealed(String incident) throws Exception {
    try (LearnersLab lab = new LearnersLab(folder);
        Assistant assistant = new Assistant(folder, true, "--act")) {
      lab.type("up raft");
      searchForFault(lab, assistant, incident);
    }
  }

  private static void searchForFault(LearnersLab lab, Assistant assistant, String incident)
      throws IOException {
    // With a leader and a chunk, the seed chooses among all incidents.
    lab.type(
        "sample 1MiB big; put big; wait leader != '' && nodes.all(n, n.chunks > 0) within 60s");
    List<String> all = lab.type("incident list").lines().toList();
    int seed = 0;
    while (!all.get(new SplittableRandom(seed).nextInt(all.size())).startsWith(incident)) {
      seed++;
    }
    lab.type("incident start --seed " + seed);
    String seen =
        assistant.call("events", "limit", 150)
            + assistant.readEverything()
            + assistant.call("heal");
    assertThat(FAULT.matcher(seen).results())
        .map(found -> seen.substring(Math.max(0, found.start() - 100), found.end()))
        .isEmpty();
    assertThat(lab.type("incident give-up")).contains("it was " + incident);
  }

  private static void assertNoTool(Assistant assistant, String... names) throws IOException {
    for (String name : names) {
      assertThat(assistant.request("tools/call", Map.of("name", name)).at("/error/code").asInt())
          .as(name)
          .isEqualTo(-32602);
    }
  }

  @Test
  void theSettingsQuoteTheHome() throws IOException {
    String home = "/a b/it's \"mine\"";
    String settings = new McpProgram(Path.of(home), true).settings();
    assertThat(settings).contains("mcp --home '/a b/it'\\''s \"mine\"' --act");
    List<String> objects = settings.lines().filter(line -> line.startsWith("  {")).toList();
    assertThat(objects).hasSize(2);
    for (String object : objects) {
      assertThat(Assistant.JSON.readTree(object).findValue("args"))
          .map(JsonNode::asString)
          .endsWith(home, "--act");
    }
  }
}
