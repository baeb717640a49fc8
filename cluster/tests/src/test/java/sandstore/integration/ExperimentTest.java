// SPDX-License-Identifier: Apache-2.0
package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import com.google.common.collect.Streams;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lab.process.LabHome;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.JsonLines;
import sandstore.lab.reply.Reply;
import sandstore.wire.NodeId;
import tools.jackson.databind.JsonNode;

/**
 * Experiments on real nodes. A time is tested only against a limit that no slow machine can break.
 */
@Tag("slow")
final class ExperimentTest {
  @TempDir private Path home;

  private JsonNode run(TestLab lab, String script, String options) throws IOException {
    Files.writeString(lab.path("mine.experiment"), script);
    lab.ok("experiment run mine " + options);
    return last(lab, "experiment");
  }

  private static JsonNode last(TestLab lab, String kind) {
    return JsonLines.MAPPER.valueToTree(lab.result(kind).fields());
  }

  private static List<Double> samples(JsonNode result, int measure, int variant) {
    return Streams.stream(result.at("/measures/" + measure + "/variants/" + variant + "/samples"))
        .map(JsonNode::asDouble)
        .toList();
  }

  @Test
  void aDelayIsMeasuredOnAClusterOfItsOwn() throws IOException {
    try (TestLab lab = TestLab.withoutElections(home)) {
      lab.ok("up basic; put --text mine /kept");
      JsonNode result =
          run(
              lab,
              """
              vary delay 1ms 50ms
              up basic
              ! expect operations.invoked > 0
              trials 6
                slow client -> all $delay
                measure write: mkdir /$delay-$trial
                measure operations = operations.ok - start.operations.ok
              """,
              "--csv a.csv --svg a.svg --html a.html");
      assertThat(samples(result, 0, 1)).hasSize(6).allMatch(millis -> millis >= 50);
      assertThat(samples(result, 1, 0)).containsOnly(1.0);
      assertThat(result.at("/measures/1/differences/0/verdict").asString()).isEqualTo("noise");
      assertThat(Files.readAllLines(lab.path("a.csv")))
          .hasSize(13)
          .last()
          .asString()
          .contains("\"basic\",1,");
      lab.ok(
          "expect faults.size() == 0 && operations.invoked == 1; experiment show mine --csv a.csv --svg a.svg --html a.html");
      assertThat(last(lab, "experiment")).isEqualTo(result);
      assertThat(LabHome.trials(lab.lab().home())).isEmptyDirectory();
    }
  }

  @Test
  void aFailoverLastsAsLongAsTheChosenTimeoutAlsoAfterHeal() throws IOException {
    try (TestLab lab = new TestLab(home)) {
      JsonNode result =
          run(
              lab,
              """
              up raft --election-timeout 2500-2600ms --heartbeat 100ms
              heal
              trials 1
                measure downtime: kill leader; wait leader != '' within 60s
                measure terms = term - start.term
                start all; wait healthy within 60s
              """,
              "");
      assertThat(samples(result, 0, 0))
          .singleElement()
          .matches(millis -> millis > 1500, "longer than the default timeout");
      assertThat(samples(result, 1, 0)).singleElement().matches(terms -> terms >= 1);
    }
  }

  @Test
  void aFailedTrialIsShownAndTheNextOneGetsANewCluster() throws IOException {
    try (TestLab lab = TestLab.withoutElections(home)) {
      JsonNode result =
          run(
              lab,
              "up basic\ntrials 3\nmkdir /a$trial\nmeasure made = operations.ok\nexpect $trial != 2\n",
              "");
      assertThat(samples(result, 0, 0)).containsExactly(1.0, 1.0);
      assertThat(result.at("/trials/1/failure").asString()).startsWith("line 5: not true");
      assertThat(result.get("warnings").toString()).contains("1 of 3 trials failed");
      Files.writeString(
          lab.path("never.experiment"), "up basic\ntrials 50\nmeasure read: cat /missing\n");
      assertThat(lab.run("experiment run never").message())
          .startsWith("no trial has succeeded: never.experiment, line 3:");
    }
  }

  @Test
  void ctrlCKeepsTheFinishedTrialsAndTheNextRunContinues() throws Exception {
    try (TestLab lab = TestLab.withoutElections(home)) {
      Files.writeString(
          lab.path("mine.experiment"),
          "vary name a b\nup basic\ntrials 3\nmeasure write: mkdir /$name$trial\n");
      CommandResult stopped =
          lab.lab()
              .run(
                  "experiment run mine --csv part.csv",
                  reply -> {
                    if (reply instanceof Reply.Progress progress && progress.done() == 2) {
                      Thread.currentThread().interrupt();
                    }
                  });
      assertThat(stopped.message()).isEqualTo("stopped by Ctrl-C after 2 of 6 trials");
      List<String> part = Files.readAllLines(lab.path("part.csv"));
      assertThat(part).hasSize(3);
      lab.ok("experiment run mine --csv all.csv");
      assertThat(Files.readAllLines(lab.path("all.csv")))
          .hasSize(7)
          .startsWith(part.toArray(String[]::new));
    }
  }

  @Test
  void eachUserWinsARaceOnce() throws IOException {
    try (TestLab lab = TestLab.withoutElections(home)) {
      JsonNode result =
          run(
              lab,
              "vary retry none jitter\nup basic\ntrials 1\nusers race --count 5 --retry $retry\nmeasure ok = users.ok\nmeasure attempts = users.attempts\n",
              "");
      assertThat(samples(result, 0, 0)).containsExactly(5.0).isEqualTo(samples(result, 0, 1));
      assertThat(samples(result, 1, 0)).singleElement().matches(attempts -> attempts >= 5);
    }
  }

  @Test
  void theFatalPairsAreThoseWhoseDeathMakesAFileUnreadable() throws Exception {
    try (TestLab lab = new TestLab(home)) {
      lab.ok(
          "up raft --nodes 5 --replicas 2 --placement random; repair --grace 1h; repeat 4 put --text $i /f$i; wait healthy within 60s; risk 2");
      JsonNode counted = last(lab, "risk");
      Map<String, Integer> lost = new HashMap<>();
      for (Set<String> pair :
          Sets.combinations(ImmutableSet.copyOf(NodeId.names(lab.cluster().nodes())), 2)) {
        String names = String.join(",", pair);
        lab.ok("kill " + names + "; wait leader != '' within 60s; ls / --timeout 60s");
        lost.put(
            names,
            (int) IntStream.rangeClosed(1, 4).filter(file -> !isReadable(lab, file)).count());
        lab.ok("start all; wait healthy within 60s");
      }
      assertThat(lost.values().stream().filter(files -> files > 0))
          .hasSize(counted.get("fatal").asInt());
      String worst =
          Streams.stream(counted.get("worst"))
              .map(JsonNode::asString)
              .collect(Collectors.joining(","));
      assertThat(lost.get(worst))
          .isEqualTo(counted.get("worstChunks").asInt())
          .isEqualTo(Collections.max(lost.values()));
    }
  }

  /** A second try follows only on a failure, so that a slow moment does not count as a loss. */
  private static boolean isReadable(TestLab lab, int file) {
    return Stream.of("1s", "3s")
        .anyMatch(limit -> lab.run("cat /f" + file + " --timeout " + limit).status() == 0);
  }
}
