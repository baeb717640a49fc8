// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import sandstore.client.AsyncStore;
import sandstore.client.Call;
import sandstore.client.Progress;
import sandstore.client.StoreClient;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.cluster.clients.UnrecordedClient;
import sandstore.lab.view.HeldMessagesView.Held;
import sandstore.proto.Failure;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;

/**
 * Holds a write at one of its messages until its user gives up, writes again, releases the message,
 * and settles. The file must stay as the newer write left it.
 */
@Tag("slow")
final class LateWriteTest {
  private static final Duration SHORT = Duration.ofSeconds(1);
  private static final String HOLD =
      "hold Stat,Manifest,PlanUpload,WriteChunk,CommitFile,StatChunks,Propose;"
          + " hold reply CommitFile,Propose";

  @TempDir Path folder;
  private Entrance.Clients clients;
  private ServedLab lab;
  private Cluster cluster;
  private UnrecordedClient program;

  /** For the folder of each trial, what its newer write has left. */
  private final Map<String, String> expected = new LinkedHashMap<>();

  private void up(String topology) throws IOException {
    Files.writeString(Files.createDirectory(folder.resolve("d")).resolve("x"), "older");
    lab = new ServedLab(folder, "up " + topology);
    lab.ok("serve mcp; s3 mb s3://late; s3 versioning s3://late Enabled");
    cluster = lab.lab.cluster().orElseThrow();
    program = cluster.openClient("program");
    clients = new Entrance.Clients(lab, program.client(), new AsyncStore(program.client(), 8));
  }

  @AfterEach
  void down() {
    clients.async().close();
    program.close();
    lab.close();
  }

  @Test
  void theNewerWriteStaysOnRaft() throws Exception {
    up("raft");
    at("StatChunks", Entrance.PROMPT, StoreChange.PUT, StoreChange.PUT);
    at("StatChunks", Entrance.INTERRUPTED, StoreChange.PUT_FOLDER, StoreChange.REMOVE);
    at("StatChunks", Entrance.MCP, StoreChange.PUT, StoreChange.PUT);
    at("StatChunks", Entrance.LIBRARY, StoreChange.PUT, StoreChange.REMOVE_PARENT);
    at("StatChunks", Entrance.S3, StoreChange.PUT, StoreChange.APPEND);
    at("WriteChunk", Entrance.CANCELLED_FUTURE, StoreChange.APPEND, StoreChange.PUT);
    at("WriteChunk", Entrance.REST, StoreChange.PUT, StoreChange.PUT);
    at("Propose", Entrance.S3, StoreChange.COPY, StoreChange.PUT);
    verifyAll();
  }

  @Test
  void theNewerWriteStaysOnOneNode() throws Exception {
    up("basic");
    at("CommitFile", Entrance.PROMPT, StoreChange.PUT, StoreChange.MOVE_PARENT);
    at("CommitFile", Entrance.REST, StoreChange.PUT, StoreChange.REMOVE);
    at("CommitFile", Entrance.MCP_DISCONNECTED, StoreChange.PUT, StoreChange.PUT);
    at("Stat", Entrance.S3, StoreChange.PUT, StoreChange.PUT);
    at("Propose", Entrance.S3, StoreChange.REMOVE, StoreChange.PUT);
    at("Propose", Entrance.CANCELLED_FUTURE, StoreChange.MAKE_FOLDER, StoreChange.REMOVE);
    at("Propose", Entrance.INTERRUPTED, StoreChange.MOVE_OVER, StoreChange.PUT);
    at("Propose", Entrance.INTERRUPTED, StoreChange.MOVE_PARENT, StoreChange.APPEND);
    at("Propose", Entrance.INTERRUPTED, StoreChange.RESTORE, StoreChange.COPY);
    verifyAll();
  }

  @Tag("prove")
  @ParameterizedTest
  @EnumSource
  void theNewerWriteStaysAtEachMessageOfEachChange(Entrance entrance) throws Exception {
    up("raft");
    List<StoreChange> newer =
        List.of(StoreChange.PUT, StoreChange.REMOVE, StoreChange.APPEND, StoreChange.MOVE_AWAY);
    for (StoreChange older : entrance.changes) {
      int message = 0;
      for (; ; message++) {
        int wanted = message;
        StoreChange next = newer.get(expected.size() % newer.size());
        if (!trial(entrance, older, next, (position, held) -> position == wanted)) {
          break;
        }
      }
      assertThat(message).as("the messages of %s", older).isGreaterThan(1);
    }
    verifyAll();
  }

  @Test
  void settleReportsTrulyAndResendsOnlyWhereNothingNewerWasWritten() throws Exception {
    up("basic");
    loseAt("hold reply CommitFile", "put --text older /happened");
    loseAt("hold CommitFile", "put --text older /caf\u00e9");
    loseAt("hold CommitFile", "put --text older /alone");
    lab.ok("unsafe dedup off; put --text newer /happened; unsafe dedup on");
    lab.ok("put --text newer /cafe\u0301; put --text newer /alone2");

    assertThat(lab.ok("settle").lines())
        .satisfiesExactly(
            line -> assertThat(line).contains("/happened", "it happened exactly once"),
            line -> assertThat(line).contains("/caf", "did not happen", "a newer write"),
            line -> assertThat(line).contains("/alone", "it happened exactly once"));
    assertThat(List.of(read("/happened"), read("/caf\u00e9"), read("/alone")))
        .containsExactly("newer", "newer", "older");
  }

  @Test
  void aJobThatWasOvertakenWhileItRanIsNotResent() throws Exception {
    up("basic");
    lab.ok("hold CommitFile; put --text older /x &");
    poll(() -> !held().isEmpty());
    lab.ok("mkdir /x");
    lab.ok("rm /x; drop first; cancel 1; heal");

    assertThat(lab.ok("settle")).contains("did not happen");
    assertThat(read("/x")).isEqualTo("NOT_FOUND");
  }

  @Test
  void eachS3RetryOfAWithdrawnRequestIsRefused() throws Exception {
    up("basic");
    lab.ok("s3 put s3://late/x --text first; hold CommitFile");
    lab.ok("s3 put s3://late/x --text older --invocation old &");
    poll(() -> !held().isEmpty());
    lab.ok("cancel 1");
    List<Held> late = held();
    lab.ok("rm /late/x");
    cluster.heldMessages().deliver(late);
    lab.ok("heal");

    for (int retry = 0; retry < 2; retry++) {
      assertThat(lab.lab.run("s3 put s3://late/x --text older --invocation old", r -> {}).message())
          .contains("OperationAborted");
    }
    assertThat(read("/late/x")).isEqualTo("NOT_FOUND");
  }

  @Test
  void aRequestThatFindsItsBucketAsItShouldBeWithdrawsAnOlderChange() throws Exception {
    up("basic");
    for (var lines :
        Map.of(
                "s3 versioning s3://late Suspended", "s3 versioning s3://late Enabled",
                "s3 rm s3://late", "s3 mb s3://late")
            .entrySet()) {
      lab.ok("hold Propose");
      Thread older = new Thread(() -> clients.run(lines.getKey()));
      older.start();
      poll(() -> !held().isEmpty());
      Held late = held().get(0);
      older.interrupt();
      older.join();
      Thread newer = new Thread(() -> clients.run(lines.getValue()));
      newer.start();
      poll(() -> {
        cluster.heldMessages().deliver(held().stream().filter(h -> !h.equals(late)).toList());
        return !newer.isAlive();
      });
      lab.ok("heal; s3 put s3://late/x --text after; rm --versions /late/x");
      assertThat(lab.s3("GET", "/late?versioning", "").body()).contains("Enabled");
    }
  }

  private void loseAt(String hold, String line) throws Exception {
    lab.ok(hold);
    Thread command = new Thread(() -> clients.run(line));
    command.start();
    poll(() -> !held().isEmpty());
    lab.ok("drop first");
    command.interrupt();
    command.join();
    lab.ok("heal");
    poll(() -> held().isEmpty());
  }

  private void at(String kind, Entrance entrance, StoreChange older, StoreChange newer)
      throws Exception {
    // A busy machine can use up the timeout before the message is sent.
    for (int tries = 1;
        !trial(entrance, older, newer, (position, held) -> held.message().getKind().equals(kind));
        tries++) {
      assertThat(tries).as("%s of %s sends %s", older, entrance, kind).isLessThan(5);
    }
  }

  /** Returns false if the older write ended before the chosen message. */
  private boolean trial(
      Entrance entrance, StoreChange older, StoreChange newer, BiPredicate<Integer, Held> chosen)
      throws Exception {
    String place = "/late/" + expected.size() + "-" + entrance + "-" + older + "-" + newer;
    lab.ok("mkdir -p " + place + "/d; put --text older " + place + "/other");
    lab.ok("put --text oldest " + place + "/d/x");
    finish(entrance, StoreChange.PUT, place, "first", Set.of()); // it also opens the session
    assertThat(read(place + "/d/x")).isEqualTo("first");

    lab.ok(HOLD);
    Entrance.Running running = entrance.start(clients, older, place, "older", SHORT);
    boolean reached = advance(running, chosen);
    if (reached) {
      giveUp(running);
    }
    Set<String> late = new HashSet<>(held().stream().map(Held::id).toList());
    String before = read(place + "/d/x");
    finish(entrance, newer, place, "newer", late);
    String left = read(place + "/d/x");
    if (!before.equals("NOT_FOUND")) {
      assertThat(left).as("the newer write of %s", place).isNotEqualTo(before);
    }
    expected.put(place, left);

    lab.ok("heal");
    poll(() -> held().isEmpty());
    lab.ok("put --text after " + place + "/last; settle"); // released messages get there first
    settle(clients.program());
    settle(cluster.s3().client());
    assertThat(read(place + "/d/x")).as(place).isEqualTo(left);
    return reached;
  }

  /** Delivers one message after another, up to the chosen one. */
  private boolean advance(Entrance.Running running, BiPredicate<Integer, Held> chosen)
      throws InterruptedException {
    for (int position = 0; ; position++) {
      poll(() -> running.ended().getAsBoolean() || !held().isEmpty());
      Optional<Held> next = held().stream().findFirst();
      if (next.isEmpty() && running.ended().getAsBoolean()) {
        return false;
      }
      if (next.isPresent()) {
        if (chosen.test(position, next.get())) {
          return true;
        }
        cluster.heldMessages().deliver(List.of(next.get()));
      }
    }
  }

  /** A message that the client itself holds pauses its timeout, so it is lost instead. */
  private void giveUp(Entrance.Running running) throws Exception {
    if (running.giveUp().isPresent()) {
      running.giveUp().get().close();
      return;
    }
    poll(() -> {
      cluster
          .heldMessages()
          .drop(
              held().stream()
                  .filter(held -> held.holder().equals(NodeId.CLIENT) || held.message().getReply())
                  .toList());
      return running.ended().getAsBoolean();
    });
  }

  private void finish(
      Entrance entrance, StoreChange change, String place, String text, Set<String> late)
      throws Exception {
    var running =
        entrance.orPromptFor(change).start(clients, change, place, text, Entrance.PATIENT);
    poll(() -> {
      cluster
          .heldMessages()
          .deliver(held().stream().filter(held -> !late.contains(held.id())).toList());
      return running.ended().getAsBoolean();
    });
  }

  private static void settle(StoreClient client) throws InterruptedException {
    for (StoreClient.OpenQuestion question : client.openQuestions()) {
      try {
        client.settle(question, Call.DEFAULT);
      } catch (DefiniteFailure e) {
        assertThat(e.code()).isEqualTo(Failure.Code.STALE_FENCE);
      }
    }
  }

  /** Finds a write that was still on its way at the end of its own trial. */
  private void verifyAll() throws InterruptedException {
    for (var trial : expected.entrySet()) {
      assertThat(read(trial.getKey() + "/d/x")).as(trial.getKey()).isEqualTo(trial.getValue());
    }
  }

  /** Returns the content, or the code of the failure. No rule holds the messages of this read. */
  private String read(String path) throws InterruptedException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try {
      cluster.observer().get(path, bytes, Optional.empty(), Call.DEFAULT, Progress.NONE);
      return bytes.toString(UTF_8);
    } catch (DefiniteFailure e) {
      return e.code().name();
    }
  }

  private List<Held> held() {
    return lab.lab.view().heldMessages().held();
  }

  private static void poll(Callable<Boolean> condition) {
    await().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(5)).until(condition);
  }
}
