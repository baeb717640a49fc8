// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.part;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Streams;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import sandstore.lab.part.example.PartJson;
import sandstore.lab.part.example.PartRule;
import sandstore.proto.DetectorQuestion;
import sandstore.proto.PartAnswer;
import sandstore.proto.PartQuestion;
import sandstore.proto.PlacementQuestion;
import sandstore.wire.part.PartKind;
import sandstore.wire.part.ProgramException;

/**
 * The examples give the formulas of their papers, through the same lines and the same guard as a
 * program.
 */
final class PartExampleTest {
  private static final int CHUNKS = 3000;

  private static PartAnswer ask(PartRule rule, PartQuestion question) {
    return PartContract.answer(question, rule.answer(PartContract.line(question)), "rule");
  }

  private static List<String> place(PartExample example, int nodes) {
    PartRule rule = example.newRule();
    List<String> places = new ArrayList<>();
    Multiset<String> load = HashMultiset.create();
    for (int chunk = 0; chunk < CHUNKS; chunk++) {
      var question = PlacementQuestion.newBuilder().setChunk("upload-" + chunk).setCopies(1);
      IntStream.rangeClosed(1, nodes)
          .mapToObj(i -> "node" + i)
          .forEach(name -> question.addNodesBuilder().setName(name).setChunks(load.count(name)));
      places.add(ask(rule, PartQuestion.newBuilder().setPlacement(question).build()).getNodes(0));
      load.add(places.get(chunk));
    }
    return places;
  }

  @ParameterizedTest
  @CsvSource({"HASH_MOD_N, 4, 80", "HASH_MOD_N, 9, 90", "RING, 4, 20", "RING, 9, 10"})
  void aNewNodeMovesThisPercentage(PartExample example, int nodes, double percent) {
    long moved =
        Streams.zip(
                place(example, nodes).stream(), place(example, nodes + 1).stream(), String::equals)
            .filter(same -> !same)
            .count();
    assertThat(100.0 * moved / CHUNKS).isBetween(percent - 4, percent + 4);
  }

  @Test
  void twoChoicesKeepTheFullestNodeCloseToTheMean() {
    Multiset<String> load = HashMultiset.create(place(PartExample.TWO_CHOICES, 10));
    assertThat(load.entrySet()).allMatch(node -> node.getCount() <= CHUNKS / 10 + 10);
  }

  @Test
  void phiAccrualWaitsLongerForAnUnsteadyPeer() {
    Function<List<Integer>, Double> limit =
        gaps ->
            ask(
                    PartExample.PHI_ACCRUAL.newRule(),
                    PartQuestion.newBuilder()
                        .setDetector(DetectorQuestion.newBuilder().addAllGapsMs(gaps))
                        .build())
                .getSuspectAfterMs();
    assertThat(limit.apply(List.of(250, 250, 250, 250))).isBetween(530.0, 531.0);
    assertThat(limit.apply(List.of(50, 450, 50, 450))).isBetween(1371.0, 1373.0);
    assertThat(limit.apply(List.of())).isEqualTo(1000);
  }

  @ParameterizedTest
  @EnumSource
  void eachExampleAnswersTheTestQuestionWithAReason(PartExample example) {
    assertThat(ask(example.newRule(), PartContract.sample(example.kind())).getClaim())
        .startsWith("rule: \"");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          PLACEMENT      | {"nodes":["node1"]}                          | has 1 node, but the question asks for 2
          PLACEMENT      | {"nodes":["node1","node1"]}                  | names node1 twice
          PLACEMENT      | {"nodes":["node1","node9"]}                  | names "node9", but the question offers only node1, node2 and node3
          PLACEMENT      | ["node1","node2"]                            | is no JSON object
          PLACEMENT      | {"nodes":["node1","node2"]} done             | is not JSON
          DETECTOR       | {"suspect_after_ms":0,"dead_after_ms":9}     | has 0 in "suspect_after_ms", which must be 50 to 600000
          DETECTOR       | {"suspect_after_ms":900,"dead_after_ms":800} | has 800 in "dead_after_ms", which must be 900 to 600000
          REPAIR_ORDER   | {"priority":"1"}                             | needs a number in "priority"
          REPAIR_ORDER   | {"priority":1e999}                           | needs a number in "priority"
          BACKOFF        | {"pause_ms":-1}                              | has -1 in "pause_ms"
          BACKOFF        | {"pause_ms":NaN}                             | is not JSON
          REPLICA_CHOICE | {"nodes":[]}                                 | needs "nodes"
          REPLICA_CHOICE | {"nodes":["node1"],"hedge_after_ms":true}    | needs a number in "hedge_after_ms"
          """)
  void theGuardNamesWhatIsWrong(PartKind kind, String answer, String problem) {
    assertThatThrownBy(() -> PartContract.answer(PartContract.sample(kind), answer, "mine"))
        .isInstanceOf(ProgramException.class)
        .hasMessageStartingWith("its answer " + problem);
  }

  @Test
  void aReasonStaysShortText() {
    String answer =
        new PartJson()
            .with("pause_ms", 1)
            .with("reason", "\"\\" + "x".repeat(500))
            .toString()
            .replace("xxxx\"", "\\u001b[2J\"");
    assertThat(
            PartContract.answer(PartContract.sample(PartKind.BACKOFF), answer, "mine").getClaim())
        .startsWith("mine: \"\"\\xxx")
        .hasSizeLessThan(140);
    assertThat(
            PartContract.answer(
                    PartContract.sample(PartKind.BACKOFF),
                    "{\"pause_ms\":1,\"reason\":\"\\u001b[2J\"}",
                    "mine")
                .getClaim())
        .doesNotContain("\u001b");
  }
}
