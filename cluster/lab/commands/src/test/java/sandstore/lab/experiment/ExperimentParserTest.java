// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.experiment;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Iterables;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sandstore.TestNodes;
import sandstore.lab.Lab;
import sandstore.lab.LabCommand;
import sandstore.lab.LocalLab;
import sandstore.lab.ResultFigure;
import sandstore.lab.process.LabHome;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.text.TextFile;

final class ExperimentParserTest {
  private static final String SCRIPT =
      """
      vary timeout 150-155ms 150-200ms 150-300ms
      up raft --nodes 5 --election-timeout $timeout
      trials 30
        measure downtime: kill leader; wait leader != ''
        measure terms = term - start.term
        start all; wait healthy
      """;

  @TempDir private Path folder;

  private static Experiment parse(String text) {
    return ExperimentParser.parse("mine", text);
  }

  @Test
  void readsVariantsSetupAndTrial() {
    Experiment experiment = parse(SCRIPT);
    assertThat(experiment.variants())
        .map(Variant::name)
        .containsExactly("150-155ms", "150-200ms", "150-300ms");
    assertThat(experiment.variants().get(1).fill(experiment.setup().get(0).text(), 1, 1))
        .isEqualTo("up raft --nodes 5 --election-timeout 150-200ms");
    assertThat(experiment.steps())
        .containsExactly(
            new Experiment.Step(
                4, Experiment.Step.Kind.DURATION, "downtime", "kill leader; wait leader != ''"),
            new Experiment.Step(5, Experiment.Step.Kind.VALUE, "terms", "term - start.term"),
            new Experiment.Step(6, Experiment.Step.Kind.COMMANDS, "", "start all; wait healthy"));
  }

  @Test
  void theWaysInWhichPeopleSaveAndTypeItChangeNothing() {
    String typed =
        "\uFEFF"
            + SCRIPT
                .replace("vary timeout", "Vary\u00a0timeout:")
                .replace("ms 150", "ms, 150")
                .replace("  ", "\t")
                .replace("trials 30", "TRIALS: 30")
                .replace("downtime:", "downtime :")
                .replace("\n", "  # costs $5, doesn't it\r\n");
    for (Charset charset : List.of(UTF_8, StandardCharsets.UTF_16LE)) {
      assertThat(parse(TextFile.of("mine", typed.getBytes(charset)).text()))
          .usingRecursiveComparison()
          .ignoringFields("text")
          .isEqualTo(parse(SCRIPT));
    }
  }

  @Test
  void onlyDeclaredNamesAreFilledIn() {
    assertThat(
            new Variant(Map.of("n", "$seed"))
                .fill("repeat 2 mkdir /${n}x-$i-$trial-$seed-$$n", 3, 9))
        .isEqualTo("repeat 2 mkdir /$seedx-$i-3-9-$n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          150-155ms 150-200ms | ""                     | line 1: vary needs a name and at least two values
          150-200ms           | 150-155ms              | line 1: a value is listed twice
          150-200ms           | 300-150ms              | line 2: with 300-150ms:
          vary timeout        | vary seed              | line 1: the name seed is in use
          $timeout            | $timeuot               | line 2: no line vary declares $timeuot
          --nodes 5           | --nodes $trial         | line 2: $trial has a value only in a trial
          --nodes 5           | --nodes 99             | line 2: with 150-155ms:
          --nodes 5           | --rules sh             | an experiment cannot run up --rules
          trials 30           | trials 1001            | line 3: trials needs a number from 1 to 1000
          trials 30           | ""                     | line 4: measure belongs to a trial
          kill leader         | kil leader             | line 4:
          kill leader         | kill node6             | line 4: the cluster has no node6
          leader != ''        | leadr != ''            | line 4:
          leader != ''        | leader != 'x           | line 4: a quote
          term - start.term   | leader                 | line 5: a measure is a number
          term - start.term   | bench.p99              | line 5: no line of the trial runs bench
          measure terms       | measure downtime_ms    | line 5: the name downtime_ms is in use
          start all           | experiment run tail    | line 6: an experiment cannot run experiment
          start all           | put /etc/hosts         | line 6: an experiment cannot use a local file outside
          start all           | slow all <-> all fast  | line 6:
          up raft --nodes 5 --election-timeout $timeout | status | line 2: no line starts a cluster
          """)
  void aMistakeIsReportedWithItsLineBeforeANodeStarts(String right, String wrong, String message)
      throws IOException {
    Files.writeString(folder.resolve("mine.experiment"), SCRIPT.replace(right, wrong));
    try (Lab lab = new LocalLab(TestNodes.settings(folder))) {
      CommandResult result = lab.run("experiment run mine", reply -> {});
      assertThat(result.status()).isEqualTo(2);
      assertThat(result.message()).startsWith("mine.experiment, line ").contains(message);
      assertThat(LabHome.trials(lab.home())).doesNotExist();
    }
  }

  @Test
  void tooManyVariantsAreRefused() {
    assertThatThrownBy(() -> parse("vary a 1 2 3 4 5\nvary b 1 2 3 4 5\n"))
        .hasMessageContaining("line 2: that makes 25 variants; the limit is 24");
  }

  @Test
  void theShippedScriptsHaveNoMistakeAndTheHelpNamesEachFigure() {
    try (Lab lab = new LocalLab(TestNodes.settings(folder))) {
      for (String name : Iterables.concat(ExperimentScripts.SHIPPED, List.of("mine"))) {
        Experiment experiment = parse(ExperimentScripts.starter(name));
        assertThat(ExperimentCheck.run(experiment, lab)).isNotEmpty();
        assertThat(experiment.published().isEmpty()).as(name).isEqualTo(name.equals("mine"));
      }
      String help = String.join("\n", lab.spec("experiment").orElseThrow().usageMessage().footer());
      assertThat(help).doesNotContain("%n");
      for (String command : lab.commands()) {
        List<String> figures =
            ((LabCommand) lab.spec(command).orElseThrow().userObject())
                .figures().stream().map(ResultFigure::name).toList();
        assertThat(help)
            .contains(figures.isEmpty() ? "" : command + "." + String.join(", .", figures));
      }
    }
  }
}
