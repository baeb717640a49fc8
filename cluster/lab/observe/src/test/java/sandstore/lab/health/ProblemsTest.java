// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import sandstore.lab.reply.Style;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.lab.view.Trace;
import sandstore.lab.view.ViewCodec;
import sandstore.proto.AdminState;
import sandstore.proto.Applied;
import sandstore.proto.DiskFailed;
import sandstore.proto.DrainingSet;
import sandstore.proto.Event;
import sandstore.proto.Failure;
import sandstore.proto.FileCommitted;
import sandstore.proto.NodeLeft;
import sandstore.proto.NodeState;
import sandstore.proto.NodeWiped;
import sandstore.proto.Quarantined;
import sandstore.proto.ReplicationCounted;
import sandstore.proto.UnreadableFiles.Left;
import sandstore.wire.GoldenFile;
import sandstore.wire.NodeId;

/** The problems of views that traces of events lead to. */
final class ProblemsTest {
  private static Trace healthy() {
    return counted(new Trace().up("raft", 3).wins(1, 1, 2, 3), ReplicationCounted.newBuilder());
  }

  private static Trace counted(Trace trace, ReplicationCounted.Builder count) {
    count.getCopiesBuilder().setWanted(3).setMinimum(2);
    count.addAllBelievedAlive(NodeId.names(trace.view().nodeIds(NodeView::alive)));
    return trace.node(1, Event.newBuilder().setReplicationCounted(count));
  }

  private static Event.Builder quarantine() {
    return Event.newBuilder()
        .setQuarantined(Quarantined.newBuilder().setWhat("log").setReason("entry 4 is missing"));
  }

  private static Event.Builder failedFsync() {
    return Event.newBuilder().setDiskFailed(DiskFailed.newBuilder().setRefusesChunks(true));
  }

  private static Event.Builder drain(String node) {
    return Event.newBuilder().setDrainingSet(DrainingSet.newBuilder().setNode(node).setOn(true));
  }

  private static Event.Builder wipe(String node) {
    return Event.newBuilder().setNodeWiped(NodeWiped.newBuilder().setNode(node));
  }

  private static ReplicationCounted.Builder withoutSource() {
    var count = ReplicationCounted.newBuilder().setUnderReplicated(5);
    count.getBlockedBuilder().setNoSource(2);
    count.getRisksBuilder().addAbsentHolders("node3").setNoSpare(1);
    return count;
  }

  private static Trace with(Trace trace, AdminState.Builder admin) {
    return trace.lab(Event.newBuilder().setAdminState(admin));
  }

  private static Trace survivorWithAFile() {
    return healthy()
        .node(1, Event.newBuilder().setApplied(Applied.newBuilder().setTo(1).setFiles(1)))
        .node(2, quarantine())
        .node(3, quarantine());
  }

  private static Map<String, Trace> stories() {
    Map<String, Trace> stories = new LinkedHashMap<>();
    stories.put("a dead and a paused node", healthy().exited(2).paused(3));
    stories.put("two failed fsyncs", healthy().node(2, failedFsync()).node(3, failedFsync()));
    stories.put("a drain and a dead node", healthy().node(1, drain("node2")).exited(3));
    var blocked = ReplicationCounted.newBuilder();
    blocked.getBlockedBuilder().setNoTarget(4);
    stories.put(
        "a drain that cannot end", counted(healthy(), blocked.clone().addDraining("node2")));
    stories.put(
        "no node for the missing copies",
        counted(healthy().exited(3), blocked.setUnderReplicated(4)));
    stories.put("a quarantine", healthy().node(3, quarantine()));
    stories.put("a stopped node in quarantine", healthy().node(3, quarantine()).exited(3));
    stories.put("a quarantine without a majority", healthy().node(3, quarantine()).exited(2));
    stories.put("a quarantined majority", healthy().node(2, quarantine()).node(3, quarantine()));
    stories.put(
        "a dead survivor", healthy().exited(1).node(2, quarantine()).exited(3).lab(wipe("node3")));
    stories.put("the only node in quarantine", new Trace().up("basic", 1).node(1, quarantine()));
    stories.put("a half-added node", healthy().spawned(4).state(4, NodeState.newBuilder(), 3));
    stories.put("a one-way cut", healthy().cut("node1", "node3"));
    stories.put("a client without its leader", healthy().cut("client", "node1"));
    stories.put("chunks on a dead node", counted(healthy().exited(3), withoutSource()));
    stories.put(
        "chunks on a wiped node", counted(healthy().exited(3).lab(wipe("node3")), withoutSource()));
    stories.put(
        "chunks that a quarantined node keeps",
        counted(healthy().node(2, quarantine()).exited(2), withoutSource().clearRisks()));
    stories.put(
        "a cut without consensus",
        new Trace().up("replicated", 2).primary(1, 1, "").cut("node1", "node2"));
    stories.put(
        "two primaries",
        new Trace()
            .up("replicated", 2)
            .primary(1, 1, "")
            .cut("node1", "node2")
            .cut("node2", "node1")
            .primary(2, 2, ""));
    stories.put(
        "the newer primary is dead",
        new Trace().up("replicated", 2).primary(1, 1, "").primary(2, 2, "").exited(2));
    stories.put("a survivor with a file", survivorWithAFile());
    stories.put("no survivor", survivorWithAFile().node(1, quarantine()));
    stories.put("too few nodes", counted(healthy(), blocked));
    stories.put(
        "a last resort beside a harmless remedy",
        healthy().node(3, quarantine()).cut("client", "node2"));
    Trace apart = healthy();
    Trace isolated = healthy();
    for (int node = 1; node <= 3; node++) {
      String next = "node" + (node % 3 + 1);
      apart.cut("node" + node, next).cut(next, "node" + node);
      isolated.cut("client", next);
    }
    var unsaved = ReplicationCounted.newBuilder();
    unsaved.getBlockedBuilder().setFailing(1);
    unsaved.getRisksBuilder().addUnsavedBuilder().setNode("node3").setChunks(1);
    stories.put(
        "repair cannot read a quarantined node", counted(healthy().node(3, quarantine()), unsaved));
    stories.put("all links cut", apart);
    stories.put("an isolated client", isolated);
    stories.put("a code without enough nodes", withCodedFolders().exited(3));
    for (Left left : EnumSet.complementOf(EnumSet.of(Left.UNRECOGNIZED))) {
      var count = withoutSource().clearRisks().setUnderReplicated(2);
      count
          .getUnreadableBuilder()
          .addGroupsBuilder()
          .setLeft(left)
          .setCount(1)
          .addPaths("/a b")
          .addVersions(4);
      stories.put("a lost chunk leaves " + left, counted(healthy(), count));
    }
    return stories;
  }

  private static Trace withCodedFolders() {
    var count = ReplicationCounted.newBuilder();
    count.getCopiesBuilder().addFoldersBuilder().setCount(1).addPaths("/");
    count
        .getCopiesBuilder()
        .addFoldersBuilder()
        .setData(2)
        .setParity(1)
        .setCount(5)
        .addAllPaths(List.of("/a", "/b", "/c"));
    return counted(healthy(), count);
  }

  @Test
  void aStoreIsReadyWhileOnlyFoldersWithAPolicyRefuseWrites() {
    assertThat(Problems.stoppingWrites(withCodedFolders().exited(3).view())).isEmpty();
  }

  @Test
  void theProgressOfADrainEndsWithTheDrainItsNodeOrItsLeader() {
    Event.Builder progress = Event.newBuilder();
    progress.getRepairProgressBuilder().getWorkBuilder().setWhat("drain node2").setTotal(6);
    List<UnaryOperator<Trace>> ends =
        List.of(
            trace ->
                trace.node(
                    1,
                    Event.newBuilder().setDrainingSet(DrainingSet.newBuilder().setNode("node2"))),
            trace ->
                trace.lab(Event.newBuilder().setNodeLeft(NodeLeft.newBuilder().setNode("node2"))),
            trace -> trace.paused(1).wins(2, 2, 3));
    for (UnaryOperator<Trace> end : ends) {
      Trace trace = healthy().node(1, drain("node2")).node(1, progress.clone());
      assertThat(trace.view().repairState().underWay()).hasSize(1);
      assertThat(end.apply(trace).view().repairState().underWay()).isEmpty();
    }
  }

  @Test
  void chunksThatAWipeHasKeptAreNotLost() {
    Event.Builder wipe = wipe("node3");
    wipe.getNodeWipedBuilder().setKeptChunks(true);
    assertThat(Problems.of(counted(healthy().exited(3).lab(wipe), withoutSource()).view()))
        .extracting(Problem::kind)
        .startsWith(ProblemKind.UNREADABLE_CHUNKS);
  }

  @Test
  void adviceNamesNoCommandThatTheModeRefuses() {
    requireNoAdvice(AdminState.newBuilder().setJoined(true), "recover|reset|member add");
    requireNoAdvice(AdminState.newBuilder().setOwnRaft(true), "recover|wipe|member (add|remove)");
    requireNoAdvice(
        AdminState.newBuilder()
            .setJoined(true)
            .addAllUncontrolled(List.of("node1", "node2", "node3")),
        "(start|stop|restart|resume|wipe|logs) node\\d");
  }

  private static void requireNoAdvice(AdminState.Builder mode, String refused) {
    stories()
        .forEach((name, trace) -> {
          ClusterView attached = ViewCodec.view(ViewCodec.of(with(trace, mode).view()), 1);
          for (Problem problem : Problems.of(attached)) {
            assertThat(problem.recommendation())
                .as(name)
                .doesNotContainPattern("\\b(" + refused + ")\\b");
          }
        });
  }

  @Test
  void eachProblemHasItsConsequenceItsCausesAndItsRemedy() {
    Map<String, Trace> stories = stories();
    stories.put(
        "a joined survivor", with(survivorWithAFile(), AdminState.newBuilder().setJoined(true)));
    stories.put(
        "a quarantine with a learner's Raft",
        with(healthy().node(3, quarantine()), AdminState.newBuilder().setOwnRaft(true)));
    var pending = AdminState.newBuilder().setRecoveryUnconfirmed(true);
    pending.getOldCertificatesBuilder().addOwners("node1").setRenewal("certs keys --renew node1");
    stories.put("pending maintenance", with(healthy(), pending));
    StringBuilder text = new StringBuilder();
    stories.forEach((name, trace) -> {
      text.append("# ").append(name).append('\n');
      ProblemText.lines(Problems.of(trace.view()))
          .forEach(line -> text.append(Style.strip(line)).append('\n'));
    });
    GoldenFile.verify("health/problems", text.toString());
  }

  @Test
  void aProblemEndsWithItsCause() {
    assertThat(Problems.of(healthy().view())).isEmpty();
    assertThat(Problems.of(healthy().paused(2).resumed(2).view())).isEmpty();
    Trace restarted =
        healthy()
            .node(2, failedFsync())
            .exited(2)
            .spawned(2)
            .state(2, NodeState.newBuilder().setTopology("raft"), 3);
    assertThat(Problems.of(restarted.view())).isEmpty();
  }

  @Test
  void aDrainEndsWithTheLogThatHadIt() {
    Event.Builder drain = drain("node2");
    drain.getDrainingSetBuilder().setIndex(9);
    Trace trace = new Trace().up("replicated", 2).node(2, drain).primary(1, 1, "");
    assertThat(Problems.of(trace.view()))
        .extracting(Problem::kind)
        .containsExactly(ProblemKind.DRAINING);
    assertThat(Problems.of(counted(trace, ReplicationCounted.newBuilder()).view())).isEmpty();
  }

  @Test
  void aWriteDoesNotHideTheProblemsOfChunks() {
    Trace trace = counted(healthy().exited(3), withoutSource());
    List<Problem> before = Problems.ofChunks(trace.view());
    trace.node(
        1,
        Event.newBuilder().setFileCommitted(FileCommitted.newBuilder().setIndex(9).setPath("/f")));
    assertThat(Problems.ofChunks(trace.view())).isNotEmpty().isEqualTo(before);
  }

  @Test
  void aDamagedOrphanIsNoProblem() {
    Event.Builder damage = Event.newBuilder();
    damage.getReplicaCorruptBuilder().getCountsBuilder().setCorrupt(1);
    Trace trace = counted(healthy().node(2, damage), ReplicationCounted.newBuilder());
    assertThat(Problems.of(trace.view()))
        .extracting(Problem::kind)
        .containsExactly(ProblemKind.DAMAGED_COPIES);

    Event.Builder orphans = Event.newBuilder();
    orphans.getOrphansCountedBuilder().setChunks(1);
    assertThat(Problems.of(trace.node(2, orphans).view())).isEmpty();
  }

  @Test
  void theManualListsEachKind() throws IOException {
    String page = Files.readString(Path.of("../../docs/health.md"));
    assertThat(ProblemKind.values()).allMatch(kind -> page.contains("`" + kind.word() + "`"));
  }

  @Test
  void aFailedReadGetsNoRemedyForWrites() {
    ClusterView view = withCodedFolders().exited(3).view();
    Failure.Builder failure = Failure.newBuilder().setCode(Failure.Code.UNREACHABLE);
    assertThat(Problems.blocking(failure.build(), view)).isPresent();
    assertThat(Problems.blocking(failure.setUnreadable(true).build(), view)).isEmpty();
  }
}
