package sandstore.shell.view;

import com.google.protobuf.TextFormat;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import sandstore.lab.cluster.state.SiteLayout;
import sandstore.lab.event.EventLog;
import sandstore.lab.event.LabEvent;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.EventFold;
import sandstore.lab.view.SafetySetting;
import sandstore.leaderless.QuorumRules;
import sandstore.proto.ChunkCounts;
import sandstore.proto.ChunkCrossed;
import sandstore.proto.ChunkId;
import sandstore.proto.ChunkStarted;
import sandstore.proto.ChunkState;
import sandstore.proto.ChunkStored;
import sandstore.proto.ClockChanged;
import sandstore.proto.CommitAdvanced;
import sandstore.proto.ContentsSurveyed;
import sandstore.proto.ElectionStarted;
import sandstore.proto.EntriesAppended;
import sandstore.proto.EntriesTruncated;
import sandstore.proto.Event;
import sandstore.proto.ExitReason;
import sandstore.proto.FaultSet;
import sandstore.proto.FileCommitted;
import sandstore.proto.FileRemoved;
import sandstore.proto.HeldFate;
import sandstore.proto.HoldRule;
import sandstore.proto.Lag;
import sandstore.proto.LinkRule;
import sandstore.proto.NodeExited;
import sandstore.proto.NodeRule;
import sandstore.proto.NodeSpawned;
import sandstore.proto.NodeState;
import sandstore.proto.OperationInvoked;
import sandstore.proto.OperationOk;
import sandstore.proto.PeerSuspected;
import sandstore.proto.PendingTimer;
import sandstore.proto.QuorumCounted;
import sandstore.proto.ReplicaRepaired;
import sandstore.proto.ReplicationCounted;
import sandstore.proto.ReplicatorMoved;
import sandstore.proto.Role;
import sandstore.proto.RoleChanged;
import sandstore.proto.RpcAnswered;
import sandstore.proto.RpcDetail;
import sandstore.proto.RpcDropped;
import sandstore.proto.RpcHeld;
import sandstore.proto.RpcReceived;
import sandstore.proto.RpcReleased;
import sandstore.proto.RpcSent;
import sandstore.proto.Sites;
import sandstore.proto.SurveyStamp;
import sandstore.proto.TermAdvanced;
import sandstore.proto.TermRun;
import sandstore.proto.TimersListed;
import sandstore.proto.TreesCompared;
import sandstore.proto.VoteCast;
import sandstore.wire.NodeId;

/** Events as a cluster would report them, with a clock of its own. */
public final class Scene {
  private static final long MILLI = 1_000_000;

  private final EventLog log = new EventLog(10_000, ClusterView.EMPTY);
  private final Map<String, Long> sequences = new HashMap<>();
  private long nanos = 1_000 * MILLI;
  private long order;
  private ClusterView view = ClusterView.EMPTY;

  /** Five voters; node1 leads in term 1, entries 1 to 4 are committed everywhere. */
  static Scene five() {
    return of(5);
  }

  /** The same with another number of nodes. Those after the fifth are learners. */
  static Scene of(int size) {
    List<String> names = IntStream.rangeClosed(1, size).mapToObj(n -> "node" + n).toList();
    Scene scene = new Scene();
    for (String node : names) {
      scene.lab(
          Event.newBuilder()
              .setNodeSpawned(
                  NodeSpawned.newBuilder().setNode(node).setPid(100).setIncarnation(1)));
    }
    for (String node : names) {
      boolean leads = node.equals("node1");
      NodeState.Builder state =
          NodeState.newBuilder()
              .setTopology("raft")
              .setZone("zone1")
              .setRole(leads ? Role.LEADER : names.indexOf(node) < 5 ? Role.FOLLOWER : Role.LEARNER)
              .setTerm(1)
              .setLeader("node1")
              .setFirstIndex(1)
              .setLastIndex(4)
              .addTerms(TermRun.newBuilder().setFirst(1).setTerm(1))
              .setCommitIndex(4)
              .setAppliedIndex(4)
              .addAllVoters(names.subList(0, Math.min(5, size)))
              .addAllLearners(names.subList(Math.min(5, size), size))
              .setElectionTimeoutMillis(1000)
              .setUptoSequence(1);
      scene.node(node, Event.newBuilder().setNodeState(state));
    }
    return scene;
  }

  /** Five nodes of a leaderless cluster, with this many points on the ring for each. */
  static Scene leaderless(int points) {
    Scene scene = new Scene();
    for (int i = 1; i <= 5; i++) {
      String node = "node" + i;
      scene.lab(
          Event.newBuilder()
              .setNodeSpawned(
                  NodeSpawned.newBuilder().setNode(node).setPid(100).setIncarnation(1)));
      scene.node(
          node,
          Event.newBuilder()
              .setNodeState(
                  NodeState.newBuilder()
                      .setTopology("leaderless")
                      .setZone("zone1")
                      .setRole(Role.REPLICA)
                      .setUptoSequence(1)));
    }
    return scene.lab(
        Event.newBuilder()
            .setQuorumSet(QuorumRules.defaults(5, 3).toBuilder().setVirtualNodes(points)));
  }

  /** The node has begun a read of this key. */
  Scene reads(String node, String key) {
    return node(
        node,
        Event.newBuilder()
            .setQuorumCounted(
                QuorumCounted.newBuilder().setKey(key).setCoordinator(node).setNeeded(2)));
  }

  Scene compared(String node, TreesCompared.Builder trees) {
    return node(node, Event.newBuilder().setTreesCompared(trees));
  }

  Scene after(long millis) {
    nanos += millis * MILLI;
    return this;
  }

  private Scene lab(Event.Builder event) {
    return add(event.setNode("lab"));
  }

  private Scene node(String node, Event.Builder event) {
    long sequence = sequences.merge(node, 1L, Long::sum);
    return add(event.setNode(node).setIncarnation(1).setSequence(sequence));
  }

  private Scene add(Event.Builder event) {
    Event built = event.build();
    view = EventFold.fold(view, built);
    log.add(new LabEvent(++order, nanos, built), view);
    return this;
  }

  Scene heartbeat(long id, String from, String to) {
    return sent(id, from, to, "Heartbeat", 1)
        .received(id, from, to, "Heartbeat")
        .answered(id, from, to, "Heartbeat", true);
  }

  Scene sent(long id, String from, String to, String kind, long term) {
    RpcDetail.Builder detail = RpcDetail.newBuilder().setTerm(term);
    if (kind.equals("AppendEntries")) {
      detail.setPreviousIndex(4).setEntries(1);
    }
    return node(
        from,
        Event.newBuilder()
            .setRpcSent(RpcSent.newBuilder().setId(id).setTo(to).setKind(kind).setDetail(detail)));
  }

  Scene received(long id, String from, String to, String kind) {
    return node(
        to,
        Event.newBuilder()
            .setRpcReceived(RpcReceived.newBuilder().setId(id).setFrom(from).setKind(kind)));
  }

  Scene answered(long id, String from, String to, String kind, boolean yes) {
    return node(
        from,
        Event.newBuilder()
            .setRpcAnswered(
                RpcAnswered.newBuilder()
                    .setId(id)
                    .setTo(to)
                    .setKind(kind)
                    .setTookMicros(1500)
                    .setDetail(RpcDetail.newBuilder().setGranted(yes).setSuccess(yes))));
  }

  Scene dropped(long id, String from, String to, String kind) {
    return node(
        from,
        Event.newBuilder()
            .setRpcDropped(
                RpcDropped.newBuilder()
                    .setId(id)
                    .setFrom(from)
                    .setTo(to)
                    .setKind(kind)
                    .setRule("cut")));
  }

  private static RpcHeld message(long id, long number, String from, String to, boolean reply) {
    return RpcHeld.newBuilder()
        .setId(id)
        .setFrom(from)
        .setTo(to)
        .setKind(from.equals("client") ? "CommitFile" : "AppendEntries")
        .setReply(reply)
        .setDetail(
            from.equals("client")
                ? RpcDetail.getDefaultInstance()
                : RpcDetail.newBuilder()
                    .setTerm(1)
                    .setPreviousIndex(4)
                    .setEntries(1)
                    .setSuccess(reply)
                    .build())
        .setHeld(number)
        .build();
  }

  Scene held(long id, long number, String from, String to, boolean reply) {
    RpcHeld message = message(id, number, from, to, reply);
    Event.Builder event = Event.newBuilder().setRpcHeld(message);
    String holder = reply ? to : from;
    return holder.equals("client") ? add(event.setNode("client")) : node(holder, event);
  }

  Scene released(long id, long number, String from, String to, boolean reply, HeldFate fate) {
    RpcReleased.Builder released =
        RpcReleased.newBuilder()
            .setMessage(message(id, number, from, to, reply))
            .setFate(fate)
            .setReason("by hand");
    return node(reply ? to : from, Event.newBuilder().setRpcReleased(released));
  }

  /** These are switched off, on every node. */
  Scene unsafe(SafetySetting... off) {
    for (String node : view.voters().stream().map(NodeId::name).toList()) {
      NodeRule.Builder rule = NodeRule.newBuilder().setNode(node);
      for (SafetySetting setting : off) {
        setting.set(rule, true);
      }
      lab(Event.newBuilder().setFaultSet(FaultSet.newBuilder().setNodeRule(rule)));
    }
    return this;
  }

  Scene holds(String kind) {
    HoldRule rule = HoldRule.newBuilder().setKind(kind).build();
    return lab(Event.newBuilder().setFaultSet(FaultSet.newBuilder().setHoldRule(rule)));
  }

  Scene appended(String node, long first, long last, long term) {
    return node(
        node,
        Event.newBuilder()
            .setEntriesAppended(
                EntriesAppended.newBuilder()
                    .setFirst(first)
                    .setLast(last)
                    .addTerms(TermRun.newBuilder().setFirst(first).setTerm(term))));
  }

  Scene truncated(String node, long first, long last, long term, String operation) {
    return node(
        node,
        Event.newBuilder()
            .setEntriesTruncated(
                EntriesTruncated.newBuilder()
                    .setFirst(first)
                    .setLast(last)
                    .addTerms(TermRun.newBuilder().setFirst(first).setTerm(term))
                    .addOperations(operation)));
  }

  Scene committed(String node, long to) {
    return node(node, Event.newBuilder().setCommitAdvanced(CommitAdvanced.newBuilder().setTo(to)));
  }

  Scene replicator(String leader, String peer, long next, long match) {
    return node(
        leader,
        Event.newBuilder()
            .setReplicatorMoved(
                ReplicatorMoved.newBuilder().setPeer(peer).setNext(next).setMatch(match)));
  }

  Scene suspects(String node, String peer) {
    return node(
        node,
        Event.newBuilder()
            .setPeerSuspected(PeerSuspected.newBuilder().setPeer(peer).setSilentMillis(1000)));
  }

  Scene killed(String node) {
    return lab(
        Event.newBuilder()
            .setNodeExited(
                NodeExited.newBuilder()
                    .setNode(node)
                    .setPid(100)
                    .setReason(ExitReason.newBuilder().setKind(ExitReason.Kind.KILLED))
                    .setCause("killed by the lab")));
  }

  Scene campaigns(String node, long term) {
    return node(node, Event.newBuilder().setTermAdvanced(TermAdvanced.newBuilder().setTerm(term)))
        .node(
            node, Event.newBuilder().setElectionStarted(ElectionStarted.newBuilder().setTerm(term)))
        .votes(node, node, term);
  }

  Scene votes(String node, String candidate, long term) {
    return node(
        node,
        Event.newBuilder()
            .setVoteCast(VoteCast.newBuilder().setCandidate(candidate).setTerm(term)));
  }

  Scene wins(String node, long term) {
    return node(
        node,
        Event.newBuilder()
            .setRoleChanged(RoleChanged.newBuilder().setRole(Role.LEADER).setTerm(term)));
  }

  Scene follows(String node, String leader, long term) {
    return node(node, Event.newBuilder().setTermAdvanced(TermAdvanced.newBuilder().setTerm(term)))
        .node(
            node,
            Event.newBuilder()
                .setRoleChanged(
                    RoleChanged.newBuilder()
                        .setRole(Role.FOLLOWER)
                        .setTerm(term)
                        .setLeader(leader)));
  }

  /** Both ways between the two sides. */
  public Scene partition(List<String> one, List<String> other) {
    for (String a : one) {
      for (String b : other) {
        cut(a, b).cut(b, a);
      }
    }
    return this;
  }

  Scene cut(String from, String to) {
    LinkRule rule = LinkRule.newBuilder().setFrom(from).setTo(to).setCut(true).build();
    return lab(Event.newBuilder().setFaultSet(FaultSet.newBuilder().setRule(rule)));
  }

  Scene slow(String from, String to, int millis) {
    LinkRule rule = LinkRule.newBuilder().setFrom(from).setTo(to).setDelayMillis(millis).build();
    return lab(Event.newBuilder().setFaultSet(FaultSet.newBuilder().setRule(rule)));
  }

  Scene fault(LinkRule rule) {
    return lab(Event.newBuilder().setFaultSet(FaultSet.newBuilder().setRule(rule)));
  }

  /** A file of one chunk on these nodes. */
  Scene stored(String path, String upload, long index, List<String> nodes) {
    ChunkId id = ChunkId.newBuilder().setUpload(upload).build();
    add(
        Event.newBuilder()
            .setNode("client")
            .setOperationInvoked(
                OperationInvoked.newBuilder().setId(index).setKind("put").setPath(path)));
    for (String node : nodes) {
      node(node, Event.newBuilder().setChunkStarted(ChunkStarted.newBuilder().setId(id)));
      node(
          node,
          Event.newBuilder()
              .setChunkStored(
                  ChunkStored.newBuilder()
                      .setId(id)
                      .setLength(1000)
                      .setCounts(ChunkCounts.newBuilder().setChunks(1).setBytes(1000))));
    }
    linked(path, upload, index).after(20);
    return add(
        Event.newBuilder()
            .setNode("client")
            .setOperationOk(
                OperationOk.newBuilder()
                    .setId(index)
                    .setKind("put")
                    .setPath(path)
                    .setIndex(index)));
  }

  /** A commit of chunks that earlier events show, or that are older than the events. */
  Scene linked(String path, String upload, long index) {
    return node(
        "node1",
        Event.newBuilder()
            .setFileCommitted(
                FileCommitted.newBuilder()
                    .setIndex(index)
                    .setPath(path)
                    .setLength(1000)
                    .setChunks(1)
                    .addUploads(upload)));
  }

  Scene repaired(String node, String upload) {
    ChunkId id = ChunkId.newBuilder().setUpload(upload).build();
    return node(
        node, Event.newBuilder().setReplicaRepaired(ReplicaRepaired.newBuilder().setId(id)));
  }

  public EventLog log() {
    return log;
  }

  public Moment now() {
    return Moment.live(log, nanos);
  }

  /** The client reports that an operation succeeded at this index. */
  Scene succeeded(String kind, String path, long index) {
    OperationOk.Builder ok = OperationOk.newBuilder().setKind(kind).setPath(path).setIndex(index);
    return node("client", Event.newBuilder().setOperationOk(ok));
  }

  /** The five nodes are in three sites, and one chunk of three has crossed. */
  Scene inSites() {
    SiteLayout layout = SiteLayout.of("2+2+1", "site3");
    Sites.Builder sites = layout.settings().toBuilder().setBytesPerSecond(1 << 20);
    IntStream.range(0, 5)
        .forEach(i -> sites.putSiteOf("node" + (i + 1), layout.firstSites().get(i)));
    return lab(Event.newBuilder().setSitesSet(sites))
        .node(
            "node1",
            Event.newBuilder()
                .setChunkCrossed(
                    ChunkCrossed.newBuilder().setFrom("site1").setTo("site2").setBytes(8 << 20)))
        .node(
            "node1",
            Event.newBuilder()
                .setReplicationCounted(
                    ReplicationCounted.newBuilder()
                        .setLag(Lag.newBuilder().setChunks(2).setBytes(16 << 20).setSeconds(9))))
        .heartbeat(1, "node1", "node2");
  }

  /** A survey that began after this event has found so many files, each with one chunk on node1. */
  Scene surveyed(long afterOrder, int files) {
    var survey =
        ContentsSurveyed.newBuilder()
            .setStamp(
                SurveyStamp.newBuilder()
                    .setAfterOrder(afterOrder)
                    .setNode("node1")
                    .setAppliedIndex(4)
                    .addAnswered("node1"));
    for (int i = 0; i < files; i++) {
      ChunkId id = ChunkId.newBuilder().setUpload("%016x".formatted(i)).build();
      survey.addFilesBuilder().setPath("/photos/summer-2024-%05d.jpg".formatted(i)).addChunks(id);
      survey
          .addChunksBuilder()
          .setId(id)
          .addListed("node1")
          .addCopiesBuilder()
          .setNode("node1")
          .setCondition(ChunkState.Condition.STORED);
    }
    return lab(Event.newBuilder().setContentsSurveyed(survey));
  }

  Scene removed(String node, String path, long index) {
    return node(
        node,
        Event.newBuilder().setFileRemoved(FileRemoved.newBuilder().setPath(path).setIndex(index)));
  }

  /** Any event, in the text format of protobuf. */
  Scene reports(String reporter, String text) {
    try {
      Event.Builder event = TextFormat.parse(text, Event.class).toBuilder();
      return new NodeId(reporter).isNode() ? node(reporter, event) : add(event.setNode(reporter));
    } catch (TextFormat.ParseException e) {
      throw new IllegalArgumentException(text, e);
    }
  }

  /** The clock runs at this rate from now on; 0 stops it. */
  Scene clock(double rate) {
    return lab(
        Event.newBuilder()
            .setClockChanged(
                ClockChanged.newBuilder()
                    .setRate(rate)
                    .setNanos(nanos)
                    .setClusterNanos(clusterNanos(0))));
  }

  /** Entry 5 leaves node1, and needs 20 ms of the cluster's time. */
  Scene travels(long number, String to) {
    return node(
        "node1",
        Event.newBuilder()
            .setRpcHeld(
                message(number, number, "node1", to, false).toBuilder()
                    .setForClock(true)
                    .setSentNanos(clusterNanos(0))
                    .setDueNanos(clusterNanos(20))));
  }

  /** A node has one more timer. */
  Scene timer(String node, String kind, long millis) {
    return lab(
        Event.newBuilder()
            .setTimersListed(
                TimersListed.newBuilder()
                    .addAllTimers(view.clock().timers())
                    .addTimers(
                        PendingTimer.newBuilder()
                            .setNode(node)
                            .setKind(kind)
                            .setDueNanos(clusterNanos(millis)))));
  }

  private long clusterNanos(long inMillis) {
    return view.clock().clusterNanos(nanos) + inMillis * MILLI;
  }
}
