// SPDX-License-Identifier: Apache-2.0
package sandstore.benchmarks.figures;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import sandstore.lab.reply.JsonLines;

class MeasuredFigureTest {
  @Test
  void aValueThatTheSystemDoesNotReportIsNoNumber() {
    MeasuredFigure figure = MeasuredFigure.of("processor time", "s", Double.NaN, Double.NaN);
    assertThat(figure.describe()).endsWith("not measured: this system does not report it");
    assertThat(JsonLines.fields(figure.fields()))
        .containsEntry("samples", 0)
        .doesNotContainKey("median");
  }

  @Test
  void allSuitesAreFound() {
    assertThat(BenchmarkSuite.all())
        .extracting(BenchmarkSuite::name)
        .doesNotHaveDuplicates()
        .contains("start", "failover", "policy", "s3", "server", "watch", "web", "other-lab");
  }
}
