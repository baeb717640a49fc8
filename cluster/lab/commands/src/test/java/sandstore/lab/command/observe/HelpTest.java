// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.TestNodes;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;
import sandstore.wire.chunk.PlacementName;

final class HelpTest {
  @TempDir Path folder;

  private List<String> help(String word) {
    List<Reply> replies = new ArrayList<>();
    try (Lab lab = new LocalLab(TestNodes.settings(folder))) {
      assertThat(lab.run("help " + word, replies::add).status()).isZero();
    }
    return ((Reply.Result) replies.get(0)).text();
  }

  @Test
  void anOptionWithTwoNamesShowsEachOnce() {
    assertThat(help("member")).anyMatch(line -> line.startsWith("  --site, --zone "));
    assertThat(help("mkdir")).anyMatch(line -> line.startsWith("  -p, --parents "));
  }

  @Test
  void aWordOfStatusIsExplained() {
    assertThat(help("Orphan"))
        .anyMatch(line -> Style.strip(line).startsWith("orphan: An orphan is a chunk on a disk"))
        .map(Style::strip)
        .contains("  here:    no cluster is up", "  lesson:  lesson start two-planes");
  }

  @Test
  void anUnknownWordGetsEachSuggestionOnce() {
    try (Lab lab = new LocalLab(TestNodes.settings(folder))) {
      for (String line : List.of("help jitter", "help sweep", "help load", "? jitter")) {
        assertThat(lab.run(line, reply -> {}).hint()).containsOnlyOnce("did you mean");
      }
    }
  }

  @Test
  void upDescribesEachPlacementPolicyOfTheNodes() {
    List<String> text = help("up");
    assertThat(PlacementName.policies())
        .isNotEmpty()
        .allSatisfy(policy ->
            assertThat(text)
                .anyMatch(
                    line -> line.contains("--placement POLICY") && line.contains(policy.name()))
                .contains("The placement " + policy.name() + " " + policy.description() + "."));
  }

  @Test
  void theGlossaryAgreesWithItsSources() {
    assertThat(String.join(" ", help("DistCp"))).contains("section III.G");
    assertThat(String.join(" ", help("standby NameNode"))).contains("answers no reads");
    assertThat(String.join(" ", help("chain replication"))).contains("only the last node");
  }

  @Test
  void proseWithAColonExplainsNoWord() {
    try (Lab lab = new LocalLab(TestNodes.settings(folder))) {
      assertThat(lab.run("help trace", reply -> {}).message()).contains("there is no command");
    }
  }

  @Test
  void aSentenceIsOneLineForTheTerminalToWrap() {
    assertThat(help("up"))
        .anyMatch(line -> line.contains("Messages of Raft"))
        .contains("  up replicated");
  }
}
