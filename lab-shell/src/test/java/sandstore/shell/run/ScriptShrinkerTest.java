// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import sandstore.lab.syntax.CommandLineParser;
import sandstore.lab.syntax.Statement;

final class ScriptShrinkerTest {
  private static final TrialOutcome FAILS = ended(1);

  private static TrialOutcome ended(int status) {
    return new TrialOutcome(OptionalInt.of(status), Optional.empty(), Optional.empty());
  }

  private static String text(List<Statement> script) {
    return script.stream().map(Statement::source).collect(Collectors.joining("; "));
  }

  private static String shrink(String script, ScriptShrinker.Replay replay) throws Exception {
    return text(
        new ScriptShrinker(FAILS, replay, line -> {}).shrink(CommandLineParser.parse(script)));
  }

  @Test
  void theSetupAndTheNeededFaultsRemain() throws Exception {
    assertThat(
            shrink(
                "mkdir /b; inject 503; inject reset; inject 500; wait files > 0; kill leader",
                lines -> Optional.of(ended(text(lines).matches(".*503.*500.*") ? 1 : 0))))
        .isEqualTo("mkdir /b; inject 503; inject 500");
  }

  @Test
  void aRecoveryIsRemovedWithItsFault() throws Exception {
    assertThat(
            shrink(
                "kill node1; start node1; mkdir /b",
                lines ->
                    Optional.of(
                        text(lines).startsWith("start")
                            ? new TrialOutcome(
                                OptionalInt.empty(),
                                Optional.of(new FaultScript.FailedLine(lines.get(0), 2)),
                                Optional.empty())
                            : FAILS)))
        .isEqualTo("mkdir /b");
  }

  @Test
  void anotherFailureOrAStopRemovesNothing() throws Exception {
    assertThat(shrink("inject 503", lines -> Optional.of(ended(9)))).isEqualTo("inject 503");
    assertThat(shrink("inject 503", lines -> Optional.empty())).isEqualTo("inject 503");
  }
}
