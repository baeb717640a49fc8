package sandstore.node.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.NodeInternals;
import com.alipay.sofa.jraft.core.NodeLocks;
import com.google.common.collect.Iterables;
import com.google.common.collect.MoreCollectors;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sandstore.node.disk.SystemDisk;
import sandstore.node.journal.Journal.Outcome;
import sandstore.node.journal.Journal.Reading;
import sandstore.proto.ConfigureRequest.Step;
import sandstore.proto.Event;
import sandstore.proto.Failure;
import sandstore.proto.LogItem;
import sandstore.proto.Role;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.UnknownOutcome;

/** Stories of a real group: real sockets, real files, real elections. */
@Tag("slow")
class RaftJournalTest {
  @TempDir Path temp;
  private Group group;

  private void start(int nodes) throws IOException {
    group = new Group(temp, nodes);
    group.startAll();
  }

  @AfterEach
  void stop() {
    group.close();
  }

  @Test
  void aNodeAskedToStandIsElectedAndCommits() throws IOException {
    start(3);
    assertThat(group.member(2).journal.elect()).isEmpty();
    Group.Member leader = group.awaitLeader();
    assertThat(leader.id).isEqualTo(NodeId.of(2));
    assertThat(leader.journal.elect()).contains("was the leader");

    long session = Group.openSession(leader);
    Outcome outcome = Group.make(leader, session, 1);
    assertThat(outcome.result().getFile().getPath()).isEqualTo("/folder-1");
    assertThat(outcome.term()).isEqualTo(leader.state().getTerm());

    group.awaitAgreement();
    assertThat(leader.state().getVotersList()).containsExactly("node1", "node2", "node3");
    assertThat(leader.state().getReplicatorsList())
        .extracting(r -> r.getPeer() + " " + r.getState())
        .containsExactlyInAnyOrder("node1 Replicate", "node3 Replicate");
    assertThat(leader.journal.entries(0, 10))
        .extracting(LogItem::getKind)
        .containsExactly("configuration", "OpenSession", "MakeFolder");
    assertThat(kinds(leader))
        .containsSubsequence(
            "TERM_ADVANCED", "ELECTION_STARTED", "VOTE_CAST", "LEADER_ELECTED", "COMMIT_ADVANCED");
    assertThat(leader.events(Event.KindCase.ELECTION_STARTED).get(0).getElectionStarted())
        .matches(e -> e.getForced() && e.getTerm() == 1);
    // One vote is enough. The other follower may hear of the leader before it is asked.
    Group.Member follower = group.member(kinds(group.member(1)).contains("VOTE_CAST") ? 1 : 3);
    assertThat(kinds(follower))
        .contains("TERM_ADVANCED", "VOTE_CAST", "LEADER_ELECTED", "ENTRIES_APPENDED", "APPLIED");
    assertThat(follower.state().getRole()).isEqualTo(Role.FOLLOWER);
    assertThat(follower.state().getVotedFor()).isEqualTo("node2");
  }

  @Test
  void proposalsTakeTheQueueInOrderWhileTheLockIsHeld() throws IOException {
    start(3);
    group.member(1).journal.elect();
    Group.Member leader = group.awaitLeader();
    long session = Group.openSession(leader);
    Lock lock =
        NodeLocks.writeLock(
            NodeManager.getInstance().getAllNodes().stream()
                .filter(Node::isLeader)
                .collect(MoreCollectors.onlyElement()));
    List<CompletableFuture<Outcome>> outcomes = new ArrayList<>();
    lock.lock();
    try {
      leader.senders.clear();
      outcomes.add(leader.journal.propose(Group.makeFolder(session, 1)));
      outcomes.add(leader.journal.propose(Group.makeFolder(session, 2)));
      assertThat(leader.senders).doesNotContain(Thread.currentThread());
      assertThat(outcomes).noneMatch(CompletableFuture::isDone);
    } finally {
      lock.unlock();
    }
    outcomes.add(leader.journal.propose(Group.makeFolder(session, 3)));
    assertThat(outcomes.stream().map(outcome -> outcome.join().index()))
        .containsExactly(session + 1, session + 2, session + 3);
    group.awaitAgreement();
  }

  @Test
  void aReadThatMeetsTheShutdownFailsAndLetsTheNodeStop() throws IOException {
    start(1);
    group.member(1).journal.elect();
    Group.Member leader = group.awaitLeader();
    Node node =
        NodeManager.getInstance().getAllNodes().stream()
            .filter(Node::isLeader)
            .collect(MoreCollectors.onlyElement());
    CompletableFuture<Reading> read;
    NodeLocks.writeLock(node).lock();
    try {
      read = leader.journal.readLinearizable();
      node.shutdown();
    } finally {
      NodeLocks.writeLock(node).unlock();
    }
    await().until(read::isCompletedExceptionally);
    group.stop(leader.id);
  }

  @Test
  void whoDoesNotLeadRefusesDefinitely() throws IOException {
    start(3);
    assertThatThrownBy(() -> Group.openSession(group.member(1)))
        .hasCauseInstanceOf(DefiniteFailure.class)
        .satisfies(e -> assertThat(code(e)).isEqualTo(Failure.Code.NO_LEADER));
    group.member(1).journal.elect();
    group.awaitLeader();
    await().until(() -> group.member(3).journal.leader() != null);
    assertThatThrownBy(() -> Group.openSession(group.member(3)))
        .satisfies(e -> assertThat(code(e)).isEqualTo(Failure.Code.NOT_LEADER))
        .satisfies(e ->
            assertThat(((DefiniteFailure) e.getCause()).failure().getLeader()).isEqualTo("node1"));
  }

  @Test
  void everyNodeReadsWhatWasAcknowledgedBefore() throws IOException {
    start(3);
    group.member(1).journal.elect();
    Group.Member leader = group.awaitLeader();
    long session = Group.openSession(leader);
    for (int i = 1; i <= 20; i++) {
      int sequence = i;
      long index =
          Group.untilAnswered(() -> Group.make(group.awaitLeader(), session, sequence)).index();
      Group.Member reader = group.members().get(i % 3);
      Reading reading = Group.untilAnswered(() -> reader.journal.readLinearizable().join());
      assertThat(reading.appliedIndex()).isGreaterThanOrEqualTo(index);
      assertThat(reading.namespace().stat("/folder-" + i).getFolder()).isTrue();
      assertThat(reading.stale()).isFalse();
    }
  }

  /** An event reports the truncation of the entries that no follower got. */
  @Test
  void aLeaderThatWasCutOffLosesItsTailAndNothingElse() throws IOException {
    start(3);
    group.member(1).journal.elect();
    Group.Member old = group.awaitLeader();
    long session = Group.openSession(old);
    Group.make(old, session, 1);
    group.awaitAgreement();

    group.isolate(old.id);
    CompletableFuture<Outcome> lost = old.journal.propose(Group.makeFolder(session, 2));
    CompletableFuture<Reading> read = old.journal.readLinearizable();
    await().until(() -> group.members().stream().anyMatch(m -> m != old && m.journal.leads()));

    assertThatThrownBy(read::join).hasCauseInstanceOf(DefiniteFailure.class);
    assertThatThrownBy(lost::join)
        .hasCauseInstanceOf(UnknownOutcome.class)
        .satisfies(e -> assertThat(code(e)).isEqualTo(Failure.Code.LEADER_STEPPED_DOWN));
    Group.Member successor =
        group.members().stream().filter(m -> m != old && m.journal.leads()).findFirst().get();
    await().until(() -> successor.state().getCommitIndex() > old.state().getCommitIndex());
    Group.make(successor, session, 3);

    group.heal();
    group.awaitAgreement();
    Event truncated = old.events(Event.KindCase.ENTRIES_TRUNCATED).get(0);
    assertThat(truncated.getEntriesTruncated().getOperationsList())
        .containsExactly("MakeFolder /folder-2");
    assertThat(kinds(old)).contains("LEADER_STEPPED");
    assertThat(kinds(successor)).contains("PRE_VOTE_STARTED", "LEADER_ELECTED");
    assertThat(old.journal.readLocal().namespace().list("/", null, 10))
        .extracting(f -> f.getPath())
        .containsExactly("/folder-1", "/folder-3");
  }

  @Test
  void aFollowerThatMissedTheLogGetsTheSnapshot() throws IOException {
    start(3);
    group.member(1).journal.elect();
    Group.Member leader = group.awaitLeader();
    long session = Group.openSession(leader);
    Group.make(leader, session, 1);
    group.awaitAgreement();

    group.stop(NodeId.of(3));
    for (int i = 2; i <= 40; i++) {
      Group.make(leader, session, i);
    }
    leader.journal.snapshot().join();
    Group.make(leader, session, 41);
    long index = leader.journal.snapshot().join();
    await().until(() -> leader.state().getFirstIndex() > 10);
    assertThat(leader.state().getSnapshotIndex()).isEqualTo(index);
    await().until(() -> leader.events(Event.KindCase.SNAPSHOT_SAVED).size() == 2);
    await().until(() -> !leader.events(Event.KindCase.LOG_COMPACTED).isEmpty());

    Group.Member late = group.start(NodeId.of(3));
    group.awaitAgreement();
    assertThat(late.events(Event.KindCase.SNAPSHOT_INSTALLED))
        .extracting(e -> e.getSnapshotInstalled().getFrom())
        .containsExactly("node1");
    assertThat(late.state().getFiles()).isEqualTo(leader.state().getFiles());
    assertThat(late.journal.readLocal().namespace().list("/", null, 100)).hasSize(41);

    group.stop(NodeId.of(3)); // and it lives by it
    Group.make(leader, session, 42);
    group.start(NodeId.of(3));
    group.awaitAgreement();
    assertThat(group.member(3).events(Event.KindCase.SNAPSHOT_INSTALLED)).isEmpty();
  }

  @ParameterizedTest(name = "{0}, with later entries: {1}")
  @CsvSource({"flipped, true", "cut, false", "missing, false"})
  void aLeaderReplacesItsDamagedSnapshot(String damage, boolean laterEntries) throws IOException {
    start(3);
    group.stop(NodeId.of(3));
    group.member(1).journal.elect();
    Group.Member leader = group.awaitLeader();
    long session = Group.openSession(leader);
    for (int i = 1; i <= 2; i++) {
      Group.make(leader, session, i);
      leader.journal.snapshot().join();
    }
    await().until(() -> leader.state().getFirstIndex() > 2);
    if (laterEntries) {
      Group.make(leader, session, 3);
    }
    Path snapshots = group.settings(leader.id).folder().resolve("raft/snapshots");
    Path file = snapshots.resolve(new SystemDisk().list(snapshots).get(0));
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length / 2] ^= 1;
    switch (damage) {
      case "flipped" -> Files.write(file, bytes);
      case "cut" -> Files.write(file, Arrays.copyOf(bytes, bytes.length / 2));
      default -> Files.delete(file);
    }

    group.start(NodeId.of(3));
    group.awaitAgreement();
    assertThat(leader.events(Event.KindCase.SNAPSHOT_DAMAGED)).hasSize(1);
    assertThat(group.members()).noneMatch(member -> member.fatal.get());
  }

  @Test
  void aGroupThatWasStoppedComesBackWithAllThatItHad() throws IOException {
    start(3);
    group.member(1).journal.elect();
    Group.Member leader = group.awaitLeader();
    long session = Group.openSession(leader);
    for (int i = 1; i <= 5; i++) {
      Group.make(leader, session, i);
    }
    long term = leader.state().getTerm();
    group.awaitAgreement();
    group.close();

    start(3);
    group.member(2).journal.elect();
    leader = group.awaitLeader();
    assertThat(leader.state().getTerm()).isGreaterThan(term);
    Reading reading = leader.journal.readLinearizable().join();
    assertThat(reading.namespace().list("/", null, 10)).hasSize(5);
    Group.make(leader, session, 6);
    group.awaitAgreement();
  }

  @Test
  void aSingleNodeLeadsItself() throws IOException {
    start(1);
    Group.Member only = group.awaitLeader();
    long session = Group.openSession(only);
    Group.make(only, session, 1);
    assertThat(only.journal.readLinearizable().join().namespace().files()).isZero();
    await().until(() -> kinds(only).contains("LEADER_ELECTED"));
  }

  /** Seen: it held all but the last, which had been acknowledged before it was asked for. */
  @Test
  void aSnapshotHoldsAllThatWasAcknowledgedBefore() throws IOException {
    start(1);
    Group.Member only = group.awaitLeader();
    long session = Group.openSession(only);
    for (int i = 1; i <= 100; i++) {
      long made = Group.make(only, session, i).index();
      assertThat(only.journal.snapshot().join()).isGreaterThanOrEqualTo(made);
    }
    long last = only.state().getLastIndex();
    assertThat(only.journal.snapshot().join()).as("nothing is new").isEqualTo(last);
    Group.make(only, session, 101);
    assertThat(only.state().getFirstIndex()).as("followers may need it").isLessThanOrEqualTo(last);
  }

  @Test
  void theSixthNodeLearns() throws IOException {
    start(6);
    group.member(1).journal.elect();
    Group.Member leader = group.awaitLeader();
    Group.make(leader, Group.openSession(leader), 1);
    group.awaitAgreement();
    assertThat(group.member(6).state().getRole()).isEqualTo(Role.LEARNER);
    assertThat(group.member(6).state().getLearnersList()).containsExactly("node6");
    assertThat(group.member(6).journal.elect()).contains("has no vote");
    assertThat(group.member(6).journal.readLinearizable().join().namespace().list("/", null, 9))
        .hasSize(1);
  }

  @Test
  void aLearnerThatIsNotPromotedGoesOnLearning() throws IOException {
    start(3);
    group.member(1).journal.elect();
    Group.Member leader = group.awaitLeader();
    long session = Group.openSession(leader);
    configure(leader, Step.REMOVE);
    configure(leader, Step.ADD_LEARNER);
    group.awaitAgreement();

    group.isolate(NodeId.of(3));
    assertThatThrownBy(() -> configure(leader, Step.ADD_VOTER))
        .hasCauseInstanceOf(DefiniteFailure.class);
    assertThat(leader.state().getLearnersList()).containsExactly("node3");
    group.heal();
    Group.make(leader, session, 1);
    group.awaitAgreement();
    assertThat(group.member(3).state().getRole()).isEqualTo(Role.LEARNER);

    configure(leader, Step.ADD_VOTER);
    assertThat(leader.state().getVotersList()).containsExactly("node1", "node2", "node3");
    assertThat(leader.state().getLearnersList()).isEmpty();
    group.isolate(NodeId.of(2)); // so its answers count
    Group.make(leader, session, 2);
  }

  @Test
  void aNewVoterThatAnswersBeforeTheLeaderWaitsIsAdded()
      throws ReflectiveOperationException, IOException {
    start(3);
    group.member(1).journal.elect();
    Group.Member leader = group.awaitLeader();
    configure(leader, Step.REMOVE);
    Node raft = Iterables.find(NodeManager.getInstance().getAllNodes(), Node::isLeader);
    Field replicators = NodeImpl.class.getDeclaredField("replicatorGroup");
    replicators.setAccessible(true);
    ((ReplicatorGroup) replicators.get(raft)).addReplicator(Peers.of(NodeId.of(3), 1));
    Awaitility.await()
        .until(() ->
            new NodeInternals(raft, 0)
                    .replications().stream().filter(to -> to.state().equals("Replicate")).count()
                == 2);

    configure(leader, Step.ADD_VOTER);
    assertThat(leader.state().getVotersList()).containsExactly("node1", "node2", "node3");
  }

  private static void configure(Group.Member leader, Step step) {
    leader
        .journal
        .group()
        .orElseThrow()
        .configure(step, NodeId.of(3), 1)
        .orTimeout(1, TimeUnit.MINUTES)
        .join();
  }

  private static List<String> kinds(Group.Member member) {
    return member.events.stream().map(e -> e.getKindCase().name()).toList();
  }

  private static Failure.Code code(Throwable e) {
    Throwable cause = e instanceof CompletionException ? e.getCause() : e;
    return ((sandstore.wire.StoreException) cause).code();
  }
}
