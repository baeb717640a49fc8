// SPDX-License-Identifier: Apache-2.0
package sandstore.benchmarks.figures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import org.junit.jupiter.api.Test;
import sandstore.benchmarks.figures.StartSuite.TimedStart;

class StartSuiteTest {
  @Test
  void aLargeClusterIsComparedWithFiveNodesOfTheSameRound() {
    var five = List.of(new TimedStart(1, 2, true), new TimedStart(1, 4, true));
    var fifteen = List.of(new TimedStart(5, 6, true), new TimedStart(7, 8, false));

    assertThat(StartSuite.figures(15, fifteen, five))
        .extracting(MeasuredFigure::name, MeasuredFigure::samples)
        .contains(
            tuple("up raft, 15 nodes: time : 5 nodes", List.of(3.0, 2.0)),
            tuple("up raft, 15 nodes: in term 1, of 2", List.of(1.0)));
  }
}
