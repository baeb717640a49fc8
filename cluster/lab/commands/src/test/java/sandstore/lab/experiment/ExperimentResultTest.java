// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.experiment;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.CharMatcher;
import com.google.common.collect.Iterables;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.Map;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.lab.chart.ChartUnit;
import sandstore.lab.chart.DotPlotLines;
import sandstore.lab.reply.Style;

final class ExperimentResultTest {
  private static final String SCRIPT =
      """
      title <script>alert(1)</script> & more
      vary rule =1+1 '<b>"x",y' 1-2
      vary delay 0ms 1.5s
      paper 1-2 0ms: <i>fast</i>
      up raft
      trials 6
      measure latency: put --text '$rule' /$delay
      """;

  /** The second delay adds 50 ms, and the rule changes nothing. */
  private static ExperimentResult result(int rounds) {
    Experiment experiment = ExperimentParser.parse("=cmd", SCRIPT);
    var result =
        new ExperimentResult(
            experiment,
            Map.of("latency", ChartUnit.MILLIS),
            new TrialJournal.Header(6, 1, "a machine"),
            List.of());
    for (int round = 1; round <= rounds; round++) {
      for (int variant = 0; variant < 6; variant++) {
        double latency = 10 + 50 * (variant % 2) + (round + variant / 2) % 3;
        result =
            result.with(
                new TrialRecord(
                    experiment.variants().get(variant).name(),
                    round,
                    round,
                    round,
                    "2027-01-01T00:00:00Z",
                    Map.of("latency", latency),
                    Map.of("nodes", "3"),
                    2,
                    ""));
      }
    }
    return result;
  }

  private static ExperimentResult withFailure() {
    return result(5)
        .with(
            new TrialRecord(
                "rule=1-2 delay=0ms",
                6,
                6,
                6,
                "2027-01-01T00:00:00Z",
                Map.of(),
                Map.of(),
                55,
                "line 7: no \"leader\", <none>"));
  }

  @Test
  void aRealDifferenceDiffersFromNoise() {
    ExperimentResult result = result(6);
    assertThat(result.comparisons("latency"))
        .map(pair -> ResultSentences.difference(pair, result.mainChart()))
        .hasSize(7)
        .contains("rule=1-2 delay=1.5s is higher than rule=1-2 delay=0ms by 50 ms (50 .. 50 ms)")
        .filteredOn(sentence -> sentence.endsWith("is within the noise"))
        .hasSize(4);
    assertThat(ResultSentences.warnings(result)).isEmpty();
  }

  @Test
  void itSaysWhatLimitsTheTrust() {
    assertThat(ResultSentences.warnings(withFailure()))
        .containsExactly(
            "only 31 of 36 trials have run",
            "a difference can be chance: a comparison needs 6 rounds with a result of both variants",
            "1 of 31 trials failed; the medians leave failed trials out, so they can look too good",
            "rule=1-2 delay=0ms, trial 6, line 7: no \"leader\", <none>",
            "the machine was busy in 1 of 31 trials: other programs used up to 55 % of its processors");
  }

  @Test
  void eachRowOfTheCsvHasAllColumnsAndTextStaysText() {
    List<String> rows = ResultCsv.of(withFailure()).lines().toList();
    assertThat(rows.get(0))
        .startsWith(
            "\uFEFFexperiment,variant,rule,delay,delay_ms,trial,round,seed,started,status,latency_ms,up_topology,up_nodes,");
    assertThat(rows.get(2))
        .startsWith(
            "\"'=cmd\",\"rule==1+1 delay=1.5s\",\"'=1+1\",1.5s,1500,1,1,1,2027-01-01T00:00:00Z,ok,61,,3,");
    assertThat(Iterables.getLast(rows))
        .contains(",\"'1-2\",0ms,0,6,6,6,")
        .contains(",failed,,")
        .endsWith(",55,\"line 7: no \"\"leader\"\", <none>\"");
    assertThat(
            rows.stream()
                .map(row -> CharMatcher.is(',').countIn(row.replaceAll("\"[^\"]*\"", "")))
                .distinct())
        .hasSize(1);
  }

  @Test
  void thePictureIsXmlWithEachSampleAndThePageHasNoMarkupOfTheUser() throws Exception {
    var picture =
        DocumentBuilderFactory.newInstance()
            .newDocumentBuilder()
            .parse(new ByteArrayInputStream(ResultSvg.of(withFailure()).getBytes(UTF_8)));
    assertThat(picture.getElementsByTagName("circle").getLength()).isEqualTo(30);
    assertThat(picture.getDocumentElement().getTextContent())
        .contains("<script>alert(1)</script> & more", "1-2 (1 failed)", "the machine was busy");
    assertThat(ResultPage.of(withFailure()))
        .contains("a machine", "measure latency: put", "&lt;i&gt;fast")
        .doesNotContain("<script", "<b>", "<i>", "<none>");
  }

  @ParameterizedTest
  @ValueSource(ints = {60, 80, 120})
  void theChartFitsTheTerminal(int width) {
    assertThat(DotPlotLines.styled(result(6).mainChart(), width))
        .map(Style::strip)
        .hasSize(14)
        .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(width));
  }
}
