// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sandstore.shell.web.ClusterWords.HeldName;

/** The site matches a typed command by its meaning. {@code meanings.txt} has the cases. */
@Tag("slow")
final class LineMeaningTest {
  private static final ClusterWords WORDS =
      new ClusterWords(
          Map.of(
              "leader", List.of("node1"),
              "followers", List.of("node2", "node3"),
              "alive", List.of("node1", "node2", "node3"),
              "dead", List.of("node4"),
              "zone2", List.of("node3", "node4")),
          List.of(
              new HeldName("node1.1", "node1", "node2", "AppendEntries", false),
              new HeldName("node1.2", "node1", "node3", "AppendEntries", false),
              new HeldName("node1.3", "node1", "client", "CommitFile", true)));

  @Test
  void eachCaseHasItsLikeness() throws IOException, InterruptedException {
    List<List<String>> cases =
        Files.readAllLines(NodeScript.FOLDER.resolve("meanings.txt")).stream()
            .filter(line -> !line.startsWith("#"))
            .map(Splitter.on('¦').trimResults()::splitToList)
            .toList();
    List<String> found =
        NodeScript.run("meanings.mjs", Map.of("words", WORDS, "cases", cases), "line-meaning.js");
    assertThat(found).hasSameSizeAs(cases);
    for (int i = 0; i < cases.size(); i++) {
      assertThat(found.get(i)).as(cases.get(i).toString()).isEqualTo(cases.get(i).get(3));
    }
  }
}
