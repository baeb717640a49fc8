// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.ownraft.contract.HostedNode;
import sandstore.ownraft.contract.ProgramEntry;

/** The generated starts are legal, and their text reads back. */
class RunStartTest {
  private static RunStart parse(List<String> lines, int nodes) {
    return RunScript.parse(
            Stream.concat(Stream.of("stage commit on " + nodes + " nodes"), lines.stream())
                .toList())
        .start();
  }

  @ParameterizedTest
  @CsvSource({"3, false, 0", "3, true, 16", "4, true, 1", "5, false, 2"})
  void eachStartAndEachSimplerOneHasTheInvariantsOfRaft(int nodes, boolean emptyEntry, int batch) {
    var starts =
        new HardStarts(new ProgramTraits(true, emptyEntry, batch), RaftStage.COMMIT, new Random(1));
    List<RunStart> all = Stream.generate(() -> starts.next(nodes).start()).limit(60).toList();
    assertThat(all).anyMatch(start -> start.commit().isPresent());
    for (RunStart start : all) {
      check(start);
      start.simpler().forEach(RunStartTest::check);
    }
  }

  /** The parser checks the order of terms, Log Matching, and the majority of the commit. */
  private static void check(RunStart start) {
    RunStart read = parse(start.lines(), start.size());
    assertThat(read.nodes()).isEqualTo(start.nodes());
    assertThat(read.commit()).isEqualTo(start.commit());
    for (HostedNode node : start.nodes()) {
      long votes =
          start.nodes().stream()
              .filter(voter -> !node.state().end().isOlderThan(voter.state().end()))
              .count();
      if (votes >= node.majority()) {
        assertThat(ProgramEntry.commonPrefix(node.log(), start.committed()))
            .as("a node that can win has all committed entries: %s", start.lines())
            .isEqualTo(start.committed().size());
      }
    }
  }

  @Test
  void caseAndBlanksDoNotMatter() {
    assertThat(parse(List.of(" Start  NODE2\tterm 4 vote Node1 log 1:1-3  3:0 "), 3).lines())
        .containsExactly("start node2 term 4 vote node1 log 1:1-3 3:0");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "start node4 term 1 vote none log",
        "start node2 term 1 vote node4 log",
        "start node2 term 1 vote none log 2:1",
        "start node2 term 3 vote none log 3:1 2:2",
        "start node2 term 3 vote none log 1:7",
        "start node2 term 3 vote none log 2:1-999999999",
        "start node1 committed 1 in term 1"
      })
  void anImpossibleStartNamesItsLine(String line) {
    assertThatThrownBy(() -> parse(List.of("start node1 term 1 vote node1 log 1:1", line), 3))
        .hasMessageStartingWith("line 3 must be a state");
  }
}
