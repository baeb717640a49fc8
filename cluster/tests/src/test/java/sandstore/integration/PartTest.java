// SPDX-License-Identifier: Apache-2.0
package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableMap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sandstore.LongForm;
import sandstore.TestSize;
import sandstore.lab.CommandSource;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;
import sandstore.proto.PartChanged;
import sandstore.wire.part.PartKind;

/**
 * Parts on real nodes. The programs are shell scripts and Java, so the test needs no other
 * language.
 */
@Tag("slow")
final class PartTest {
  /** Answers each kind of question validly. */
  private static final String VALID =
      """
      case $line in
        *'"holders"'*)
          copies=$(echo "$line" | sed 's/.*"copies":\\([0-9]*\\).*/\\1/')
          echo "{\\"nodes\\":[$(echo "$line" | grep -o '"name":"[^"]*"' | cut -d: -f2 | tail -n "$copies" | paste -sd, -)],\\"reason\\":\\"REASON\\"}" ;;
        *'"replicas"'*) echo "{\\"nodes\\":[$(echo "$line" | grep -o '"name":"[^"]*"' | cut -d: -f2 | tail -n 1)],\\"reason\\":\\"REASON\\"}" ;;
        *) echo '{"suspect_after_ms":2000,"dead_after_ms":6000,"priority":1,"pause_ms":20}' ;;
      esac
      """;

  /** What a program does in place of its second real answer, and what the report says then. */
  private static final Map<String, String> MISTAKES =
      ImmutableMap.of(
          "echo 'IndexError: in mine, line 7' >&2; sleep 600 >/dev/null 2>&1 & echo $! >>pids; exit 3",
              "exit status 3",
          "exec sleep 600", "did not answer within 2 s",
          "echo '{\"nodes\":[\"node9\"],\"suspect_after_ms\":0,\"pause_ms\":-1}'", "its answer",
          "echo debugging", "is not JSON",
          "yes | tr -d '\\n'", "more than 4 MiB");

  @TempDir private Path home;

  private static void write(TestLab lab, String name, String reason, String mistake)
      throws IOException {
    Path draft = lab.path("draft");
    Files.writeString(
        draft,
        "#!/bin/sh\necho $$ >>pids\nn=0\nwhile read -r line; do\nn=$((n + 1))\n"
            + (mistake.isEmpty() ? "" : "if [ $n -gt 2 ]; then " + mistake + "; continue; fi\n")
            + VALID.replace("REASON", reason)
            + "done\n");
    Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString("rwx------"));
    Files.move(draft, lab.path(name), StandardCopyOption.ATOMIC_MOVE);
  }

  private static String text(TestLab lab, String line) {
    List<String> lines = new CopyOnWriteArrayList<>();
    CommandResult end =
        lab.lab()
            .run(
                line,
                reply -> {
                  if (reply instanceof Reply.Result result) {
                    lines.addAll(result.text());
                  }
                });
    return Style.strip(String.join(" ", lines) + end.message()).replaceAll("\\s+", " ");
  }

  private static List<PartChanged> parts(TestLab lab, PartChanged.State state) {
    return lab.view().admin().getPartsList().stream()
        .filter(part -> part.getState() == state)
        .toList();
  }

  private void awaitNoProcess() throws IOException {
    for (String pid : Files.readAllLines(home.resolve("pids"))) {
      // A process whose parent has died can stay a zombie in a container; it then has no command.
      Awaitility.await("the end of process " + pid)
          .until(() ->
              ProcessHandle.of(Long.parseLong(pid))
                  .flatMap(process -> process.info().command())
                  .isEmpty());
    }
  }

  @Test
  void aPlacementDecidesIsExplainedAndIsLoadedAgain() throws IOException {
    try (TestLab lab = TestLab.withoutElections(home)) {
      write(lab, "placement.sh", "the last nodes", "");
      lab.ok(
          "up raft --nodes 4 --replicas 2; wait healthy within 60s; part use placement.sh; put --text a /a; expect chain == ['node3', 'node4']");
      assertThat(text(lab, "why /a"))
          .contains("(decided by placement.sh: \"the last nodes\")")
          .doesNotContain("hash");
      write(lab, "placement.sh", "a second version", "");
      Awaitility.await().until(() -> !parts(lab, PartChanged.State.RELOADED).isEmpty());
      lab.ok("sample 200KiB big; put big /b");
      assertThat(text(lab, "why /b")).contains("a second version");
      lab.ok("part off placement; put --text c /c");
      assertThat(text(lab, "why /c")).contains("by the chunk's hash");
      awaitNoProcess();
      lab.ok("part use placement.sh; down; up");
      awaitNoProcess();
      assertThat(lab.view().admin().getPartsList()).isEmpty();
    }
  }

  @Test
  @LongForm
  void noMistakeOfAnyPartLosesAWriteOrStaysUnreported() throws Exception {
    try (TestLab lab = new TestLab(home)) {
      lab.ok(
          "up raft --nodes 4 --chunk-size 64KiB; transfer node1; repair --grace 1s; wait healthy within 60s; sample 512KiB big; put big /big");
      lab.ok("workload start registers --rate 20");
      for (var mistake : TestSize.first(2, List.copyOf(MISTAKES.entrySet()))) {
        for (PartKind kind : PartKind.values()) {
          write(lab, kind.word() + ".sh", "valid", mistake.getKey());
          lab.ok("part use " + kind.word() + ".sh");
        }
        lab.ok("put big /big --timeout 60s; kill node4");
        Awaitility.await("each part has failed")
            .atMost(Duration.ofMinutes(2))
            .until(() -> {
              var _ = lab.run("users race --count 4; get /big copy --timeout 60s");
              return parts(lab, PartChanged.State.FAILED).size() == PartKind.values().length;
            });
        assertThat(parts(lab, PartChanged.State.FAILED))
            .allSatisfy(part -> assertThat(part.getProblem()).contains(mistake.getValue()));
        assertThat(text(lab, "why"))
            .contains("placement.sh has failed, so the built-in rule decides", mistake.getValue());
        awaitNoProcess();
        lab.ok(
            "start all; wait healthy within 60s; part off placement; part off detector; part off repair-order; part off backoff; part off replica-choice");
        lab.ok("rebalance --by-placement");
      }
      lab.ok("workload stop; wait healthy within 60s; invariants judge; check; get /big copy");
      assertThat(lab.path("copy")).hasSameBinaryContentAs(lab.path("big"));
    }
  }

  @Test
  void aProgramThatFailsItsTestQuestionChangesNothingAndNamesItsLine() throws IOException {
    try (TestLab lab = TestLab.withoutElections(home)) {
      String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
      String use = "part use backoff.java --command '\"" + java + "\" backoff.java'";
      lab.ok("up basic; part new backoff --language java; " + use);
      assertThat(text(lab, "part list"))
          .contains("backoff.java has made 0 decisions", "\"reason\":\"no pause\"");
      lab.ok("part off backoff");
      Path file = lab.path("backoff.java");
      Files.writeString(
          file,
          Files.readString(file)
              .replace("with(\"pause_ms\", 0)", "with(\"pause_ms\", question.number(\"tries\"))"));
      assertThat(text(lab, use))
          .contains("nothing was changed", "no field tries", "(backoff.java:");
      assertThat(lab.view().admin().getPartsList()).isEmpty();
    }
  }

  @Test
  void onlyTheUserStartsAProgram() throws IOException {
    try (TestLab lab = TestLab.withoutElections(home)) {
      write(lab, "backoff.sh", "valid", "");
      Files.writeString(
          lab.path("mine.experiment"), "up basic\ntrials 1\nmeasure t: part use backoff.sh\n");
      lab.ok("up basic");
      for (CommandSource.Access access :
          List.of(
              CommandSource.Access.CONFINED,
              CommandSource.Access.SUGGESTED,
              CommandSource.Access.REMOTE,
              CommandSource.Access.PAGE)) {
        CommandSource source = new CommandSource(home, access, reply -> {});
        for (String line :
            List.of(
                "part use backoff.sh",
                "part score backoff.sh",
                "part use full-jitter --command ./backoff.sh",
                "experiment run mine")) {
          assertThat(lab.lab().runFrom(source, line).status())
              .as("%s: %s", access, line)
              .isEqualTo(2);
        }
        assertThat(lab.lab().runFrom(source, "part use full-jitter").status()).isZero();
      }
      assertThat(lab.path("pids")).doesNotExist();
      lab.ok("experiment run mine --run-programs");
      awaitNoProcess();
    }
  }

  @Test
  void aRebalanceRightAfterAJoinIncludesTheNewNode() {
    try (TestLab lab = TestLab.withoutElections(home)) {
      lab.ok(
          "up raft --replicas 1 --chunk-size 64KiB; part use hash-mod-n; sample 2560KiB data; put data /data");
      lab.ok("member add; rebalance --by-placement; wait node('node4').chunks > 0 within 30s");
    }
  }

  @ParameterizedTest
  @CsvSource({"hash-mod-n, 65, 95", "ring, 5, 40"})
  void aNewNodeMovesWhatTheFormulaSays(String example, double least, double most) {
    try (TestLab lab = TestLab.withoutElections(home)) {
      lab.ok(
          "up raft --nodes 5 --replicas 1 --chunk-size 64KiB; wait healthy within 60s; drain node5; part use "
              + example);
      lab.ok(
          "sample 12800KiB data; put data /data; drain node5 --off; rebalance --by-placement; get /data copy");
      assertThat(
              ((Number) Objects.requireNonNull(lab.result("rebalance").fields().get("moved")))
                      .doubleValue()
                  / 2)
          .isBetween(least, most);
      assertThat(lab.path("copy")).hasSameBinaryContentAs(lab.path("data"));
    }
  }
}
