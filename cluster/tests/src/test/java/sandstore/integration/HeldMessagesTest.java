package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.view.HeldMessagesView.Held;
import sandstore.lab.view.NodeView;
import sandstore.proto.Event;
import sandstore.proto.HeldFate;

/** The user holds, delivers and drops the messages of real processes. */
@Tag("slow")
class HeldMessagesTest {
  private static final Duration LONG = Duration.ofSeconds(30);

  @TempDir Path folder;

  /** Lets everything pass that waits, until the job is done. */
  private static CommandResult carry(TestLab lab, int job) throws InterruptedException {
    while (lab.run("expect job(" + job + ").done").status() != 0) {
      lab.ok("wait held.size() > 0 || job(" + job + ").done within 30s");
      if (!lab.view().heldMessages().held().isEmpty()) {
        lab.run("deliver all"); // one may have been given up at this very moment
      }
    }
    return lab.run("wait job " + job);
  }

  @Test
  void messagesWaitUntilTheyAreDelivered() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok("up raft --pace slow"); // a busy machine may cost a leader its place
      anEntryIsCommittedWhenItsMessagesAreDelivered(lab);
      whoseReplyIsDroppedCannotKnow(lab);
      healLetsAllGo(lab);
      mistakesChangeNothing(lab);
    }
  }

  /**
   * A user may read for half a minute before delivering a message. The client must not time out.
   */
  @Test
  void aHeldMessagePausesTheClientsTimeout() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok("up raft --pace slow; transfer node1");
      lab.awaitHeartbeats();
      lab.ok("put --text warm /warm"); // the first put is slow, and must not use up the timeout
      lab.ok("hold CommitFile client -> leader");
      lab.ok("put --text held /held --timeout 10s &");
      lab.ok("wait held.exists(h, h.kind == 'CommitFile') within 30s");
      lab.ok("kill node1");
      assertThat(lab.run("wait job(1).done within 11s").status()).isEqualTo(1);
      lab.ok("wait leader != '' && leader != 'node1' within 60s");
      lab.ok("expect !job(1).done");
      lab.ok("deliver CommitFile");
      // On a busy machine, the rest of the timeout can end before the reply.
      assertThat(lab.run("wait job 1").status()).isIn(0, 3);
      lab.ok("settle; stat /held");
    }
  }

  @Test
  void aPutSendsItsBytesAgainIfANodeGoesBeforeTheCommit() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok("up raft --replicas 2 --pace slow; transfer node1");
      lab.awaitHeartbeats();
      lab.ok("hold CommitFile client -> node1; put --text twice /twice --timeout 120s &");
      lab.ok(
          "wait held.exists(h, h.kind == 'CommitFile') && nodes.filter(n, n.chunks > 0).size() == 2 within 60s");
      lab.ok(
          lab.run("expect node('node2').chunks > 0").status() == 0 ? "kill node2" : "kill node3");

      lab.ok("heal; wait job 1; get /twice copy");

      assertThat(lab.path("copy")).hasContent("twice");
    }
  }

  /** After each rejected heartbeat, JRaft probes for the index at which the logs diverge. */
  @Test
  void aHeldProbeIsNotRepeated() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok("up raft --pace manual");
      lab.ok("heal holds");
      lab.ok("transfer node1");
      lab.ok("hold AppendEntries");
      assertThat(lab.run("mkdir /alone --at node1 --timeout 5s").status()).isEqualTo(3);
      lab.ok("kill node1; start node1; elect node1");
      lab.ok("wait leader == 'node1' && held.size() >= 2 within 30s");
      AtomicInteger heartbeats = new AtomicInteger();
      try (AutoCloseable listening =
          lab.lab().listen((event, view) -> heartbeats.addAndGet(heartbeats(event.event())))) {
        await().atMost(LONG).until(() -> heartbeats.get() >= 20);
      }
      assertThat(lab.view().heldMessages().held()).hasSize(2);
      // The logs converge, because one reply answers all equal probes.
      lab.ok("heal");
      lab.ok("wait nodes.all(n, n.commitIndex == node('node1').lastIndex) within 30s");
      lab.ok("stat /alone");
    }
  }

  private static int heartbeats(Event event) {
    boolean one = event.hasRpcAnswered() && event.getRpcAnswered().getKind().equals("Heartbeat");
    return one ? 1 + event.getRpcAnswered().getLikeIt() : 0;
  }

  private static void anEntryIsCommittedWhenItsMessagesAreDelivered(TestLab lab)
      throws InterruptedException {
    lab.leader();
    lab.ok("hold AppendEntries");
    lab.ok("mkdir /held &");
    lab.ok("wait held.size() >= 2 && node(leader).lastIndex > node(leader).commitIndex within 30s");
    NodeView leader = lab.view().leader().orElseThrow();
    Held first = lab.view().heldMessages().held().get(0);
    assertThat(first.holder()).isEqualTo(first.from());
    assertThat(leader.lastIndex()).isGreaterThan(leader.commitIndex());
    // Heartbeats pass, but the held messages do not.
    lab.ok("events");
    assertThat(lab.run("wait job 1 within 1s").status()).isEqualTo(1);
    assertThat(lab.view().nodes().values())
        .allMatch(n -> n.commitIndex() < leader.lastIndex(), "no node has committed it");
    lab.ok("why not committed " + leader.lastIndex());
    assertThat(lab.result("why").text().get(0)).contains("node", "which is held");

    assertThat(lab.run("deliver RequestVote node1 -> node2").hint()).contains("held shows");
    assertThat(lab.run("deliver node1 -> node2 now").hint()).contains("like this");
    lab.ok("deliver AppendEntries " + first.from() + " -> " + first.to());
    assertThat(lab.view().heldMessages().held()).doesNotContain(first);
    assertThat(carry(lab, 1).status()).isZero();
    assertThat(lab.view().leader().orElseThrow().commitIndex())
        .isGreaterThanOrEqualTo(leader.lastIndex());
    lab.ok("heal");
    lab.ok("stat /held");
  }

  private static void whoseReplyIsDroppedCannotKnow(TestLab lab) throws InterruptedException {
    lab.leader();
    lab.ok("hold reply Propose leader -> client");
    lab.ok("mkdir /dark --at leader --timeout 8s &");
    lab.ok("wait held.exists(h, h.kind == 'Propose' && h.reply) within 30s");
    lab.ok("drop Propose");
    CommandResult ending = lab.run("wait job 2");
    assertThat(ending.status()).isEqualTo(3);
    assertThat(ending.message()).contains("may have happened");
    lab.ok("heal");
    lab.ok("settle");
    assertThat(lab.result("settle").text().get(0)).contains("/dark: it happened exactly once");
    lab.ok("stat /dark");
    lab.ok("settle");
    assertThat(lab.result("settle").text().get(0)).contains("no operation");
  }

  private static void healLetsAllGo(TestLab lab) throws InterruptedException {
    lab.leader();
    lab.ok("hold Propose client -> leader");
    lab.ok("mkdir /late &");
    lab.ok("wait held.size() >= 1 within 30s");
    assertThat(lab.view().heldMessages().held().get(0).id()).startsWith("client.");
    lab.ok("status");
    assertThat(String.join("\n", lab.result("status").text())).contains("held: ", "client.");
    lab.ok("heal");
    assertThat(lab.view().heldMessages().held()).isEmpty();
    assertThat(lab.view().heldMessages().rules()).isEmpty();
    lab.ok("wait job 3");
    assertThat(fates(lab)).contains(HeldFate.DELIVERED, HeldFate.DROPPED);
  }

  private static List<HeldFate> fates(TestLab lab) {
    return lab.cluster().events().after(0, Integer.MAX_VALUE).stream()
        .filter(e -> e.event().getKindCase() == Event.KindCase.RPC_RELEASED)
        .map(e -> e.event().getRpcReleased().getFate())
        .toList();
  }

  private static void mistakesChangeNothing(TestLab lab) {
    Map<String, String> mistakes =
        Map.ofEntries(
            Map.entry("hold AppendEntry", "did you mean"),
            Map.entry("hold Nonsense", "kinds are raft"),
            Map.entry("hold AppendEntries node1 node2", "hold AppendEntries node1 -> node2"),
            Map.entry("hold AppendEntries node1 -> node9", "nodes are node1..node3"),
            Map.entry("hold AppendEntries node1 -> node2 now", "like this"),
            Map.entry("hold AppendEntries where colour == 3", "index, term"),
            Map.entry("hold AppendEntries where index is 3", "where index >= 7"),
            Map.entry("hold AppendEntries where index", "where index >= 7"),
            Map.entry("hold CommitFile client -> leader where index > 3", "leave out"),
            Map.entry("deliver node1.99", "help hold shows how"),
            Map.entry("drop first", "help hold shows how"),
            Map.entry("dup all", "help hold shows how"),
            Map.entry("step", "help hold shows how"),
            Map.entry("why me", "ask why"),
            Map.entry("why leader node9", "status lists"));
    mistakes.forEach((line, hint) -> {
      CommandResult ending = lab.run(line);
      assertThat(ending.status()).as("%s: %s", line, ending.message()).isEqualTo(2);
      assertThat(ending.hint()).as(line).contains(hint);
    });
    assertThat(lab.view().heldMessages().rules()).isEmpty();
    lab.ok("held");
    assertThat(lab.result("held").text().get(0)).isEqualTo("no message is held");
  }

  @Test
  void atManualPaceTheUserDeliversEveryMessage() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      assertThat(lab.run("up replicated --pace manual").status()).isEqualTo(2);
      lab.ok("up raft --pace manual");
      String first = lab.leader();
      long term = lab.view().term();
      lab.ok("mkdir /a &");
      lab.ok(
          "wait held.size() >= 2 && node(leader).lastIndex > node(leader).commitIndex within 30s");
      assertThat(lab.view().heldMessages().held())
          .allMatch(h -> h.message().getDetail().getEntries() == 1, "one entry a message");
      lab.ok("step");
      assertThat(carry(lab, 1).status()).isZero();

      // A node without the entry would get no vote.
      lab.ok("heal holds");
      lab.ok("wait nodes.all(n, n.lastIndex == node(leader).lastIndex) within 30s");
      lab.ok("hold raft");

      String second = first.equals("node2") ? "node3" : "node2";
      lab.ok("elect " + second);
      lab.ok("wait held.exists(h, h.kind == 'RequestVote') within 30s");
      lab.ok("deliver RequestVote");
      assertThat(
              lab.cluster()
                  .await(
                      v ->
                          v.leader()
                              .filter(n -> n.id().name().equals(second) && n.term() > term)
                              .isPresent(),
                      LONG))
          .isTrue();
      lab.ok("why leader " + second);
      assertThat(lab.result("why").text().get(0)).contains("it was asked to");
      lab.ok("down");
    }
  }
}
