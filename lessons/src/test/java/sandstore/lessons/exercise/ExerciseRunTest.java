// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.exercise;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.OnProcesses;
import sandstore.TestNodes;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.lab.process.LabHome;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lessons.Learner;

/** Nodes run the learner's rule. They start without an archive, so no lesson runs beside them. */
@Isolated
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class ExerciseRunTest {
  @TempDir private Path home;

  /** The solution is the source of the product's rule, so embedded nodes run the same rule. */
  @ParameterizedTest
  @ValueSource(strings = {"ack", "fencing", "read"})
  void theProductsRulePasses(String name) throws IOException {
    assertThat(run(name, Exercise.CATALOG.named(name).solution())).contains("passed:");
  }

  @Test
  @OnProcesses
  void watchRunsAgainAtEachSave() throws Exception {
    Exercise retry = Exercise.CATALOG.named("retry");
    Path file = Files.writeString(home.resolve(retry.fileName()), "class Another {}");
    try (Lab lab = new LocalLab(TestNodes.settings(home))) {
      Learner learner = new Learner(lab);
      var output = CompletableFuture.supplyAsync(() -> learner.types("exercise run --watch"));
      await()
          .atMost(Duration.ofMinutes(2))
          .until(() -> learner.output().contains("must declare the class"));
      Files.writeString(file, retry.withMistake());
      await()
          .atMost(Duration.ofMinutes(2))
          .until(() -> learner.output().contains("verdict: not linearizable"));
      Files.writeString(file, "\uFEFF" + retry.solution().replace("\n", "\r\n"));
      assertThat(output.get()).contains("passed:");
    }
  }

  @Test
  @OnProcesses
  void ctrlCEndsAWatchAndRemovesItsCluster() {
    try (Lab lab = new LocalLab(TestNodes.settings(home))) {
      Thread prompt = Thread.currentThread();
      CommandResult result =
          lab.run(
              "exercise start retry; exercise run --watch",
              reply -> {
                if (reply instanceof Reply.Result typed && typed.kind().equals("typed")) {
                  prompt.interrupt();
                }
              });
      assertThat(result.message()).isEqualTo("stopped by Ctrl-C");
      assertThat(LabHome.trials(lab.home())).isEmptyDirectory();
    }
  }

  static Stream<String> tenTimesEach() {
    return Exercise.CATALOG.names().stream()
        .flatMap(name -> Collections.nCopies(10, name).stream());
  }

  @ParameterizedTest
  @MethodSource("tenTimesEach")
  @Tag("prove")
  @OnProcesses
  void onlyTheRepairedRulePasses(String name) throws IOException {
    assertThat(run(name, Exercise.CATALOG.named(name).withMistake()))
        .contains("verdict: not linearizable")
        .doesNotContain("passed:");
    theProductsRulePasses(name);
  }

  @ParameterizedTest
  @CsvSource({
    "ack, 0",
    "ack, onPrimary",
    "ack, onBackups.length == 0 ? onPrimary : onBackups[0]",
    "fencing, false",
    "fencing, true",
    "read, false",
    "read, evidence == Evidence.CONFIRMED",
    "read, acceptsStale || evidence != Evidence.LEADS",
    "retry, Decision.REFUSE",
    "retry, Decision.APPLY",
    "retry, hasAnswer ? Decision.REFUSE : Decision.APPLY"
  })
  @Tag("prove")
  @OnProcesses
  void aRuleThatRefusesOrAllowsTooMuchFails(String name, String lastResult) throws IOException {
    String source =
        Exercise.CATALOG
            .named(name)
            .solution()
            .replaceFirst("(?s)(.*)return [^;]*;", "$1return " + lastResult + ";");
    assertThat(run(name, source)).containsAnyOf("must also stay available", "impossible answer");
  }

  private String run(String name, String source) throws IOException {
    Files.writeString(home.resolve(Exercise.CATALOG.named(name).fileName()), source);
    try (Lab lab = new LocalLab(TestNodes.settings(home))) {
      return new Learner(lab).types("exercise run " + name);
    }
  }
}
