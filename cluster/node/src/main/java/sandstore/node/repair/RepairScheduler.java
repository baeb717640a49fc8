package sandstore.node.repair;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.node.chunk.ChunkStore;
import sandstore.node.journal.Journal;
import sandstore.node.membership.Membership;
import sandstore.node.metadata.Namespace;
import sandstore.node.metadata.PlacedChunk;
import sandstore.node.observe.EventReporter;
import sandstore.node.placement.PlacementPolicy;
import sandstore.node.repair.NodeAvailability.NodeStatus;
import sandstore.proto.BeginRequest;
import sandstore.proto.BeginResponse;
import sandstore.proto.ChunkId;
import sandstore.proto.Failure;
import sandstore.proto.Health;
import sandstore.proto.Member;
import sandstore.proto.NodeState;
import sandstore.proto.Operation;
import sandstore.proto.RepairSettings;
import sandstore.proto.ReportRequest;
import sandstore.proto.ReportResponse;
import sandstore.proto.SetDraining;
import sandstore.wire.Channels;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.settings.NodeSettings;
import sandstore.wire.transport.ActivityPoll;
import sandstore.wire.transport.DaemonThreads;

/**
 * Runs all repair work on one thread, every 250 ms, or once a second on an idle node: each node
 * compares its own replicas with the metadata, and the leader repairs those of all nodes.
 */
public final class RepairScheduler implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RepairScheduler.class);
  private static final long EVERY_MILLIS = 250;
  private static final long IDLE_EVERY_MILLIS = 1_000;
  private static final int TICKS_AFTER_ACTIVITY = 8;

  /** Copies 1 GiB in 8 s, and leaves most of the throughput of a usual disk to clients. */
  private static final long DEFAULT_BYTES_PER_SECOND = 128L << 20;

  private static final long DEFAULT_GRACE_MILLIS = 10_000;
  private static final long DEFAULT_SCRUB_MILLIS = TimeUnit.HOURS.toMillis(1);
  private static final long COLLECT_EVERY_NANOS = TimeUnit.MINUTES.toNanos(10);
  private static final long COLLECT_OLDER_MILLIS = TimeUnit.MINUTES.toMillis(10);

  private final NodeSettings settings;
  private final Journal journal;
  private final Channels channels;
  private final Membership membership;
  private final PlacementPolicy placement;
  private final Supplier<RepairSettings> repairSettings;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(new DaemonThreads("upkeep"));
  private final ActivityPoll ticks =
      new ActivityPoll(thread, EVERY_MILLIS, TICKS_AFTER_ACTIVITY, this::tick);
  private final ReplicaReporter replicaReporter;
  private final Scrubber scrubber;
  private final ReplicationRepair repair;
  private final GarbageCollector garbageCollector;
  private final ReplicationCount replicationCount;
  private final GracePeriodReporter graceTime;
  private final NodeAbsences absences = new NodeAbsences();
  private final AtomicBoolean tickRequested = new AtomicBoolean();
  private long scrubbedNanos = System.nanoTime();
  private long collectedNanos = System.nanoTime();

  /**
   * @param repairSettings the current settings; read at every tick
   */
  public RepairScheduler(
      NodeSettings settings,
      Journal journal,
      Membership membership,
      PlacementPolicy placement,
      ChunkStore store,
      ReplicaDifferences differences,
      Channels channels,
      EventReporter reporter,
      Supplier<RepairSettings> repairSettings) {
    this.settings = settings;
    this.journal = journal;
    this.channels = channels;
    this.membership = membership;
    this.placement = placement;
    this.repairSettings = repairSettings;
    RepairCalls calls = new RepairCalls(channels);
    replicaReporter =
        new ReplicaReporter(settings.node(), journal, store, calls, differences, reporter);
    scrubber = new Scrubber(settings.node(), store, channels, journal, differences, reporter);
    repair = new ReplicationRepair(calls, journal, thread, reporter, this::requestTick);
    garbageCollector = new GarbageCollector(calls, journal);
    replicationCount = new ReplicationCount(reporter, channels::sites);
    graceTime = new GracePeriodReporter(reporter);
  }

  public void start() {
    var unused =
        thread.scheduleWithFixedDelay(
            this::tick, IDLE_EVERY_MILLIS, IDLE_EVERY_MILLIS, TimeUnit.MILLISECONDS);
    wake();
  }

  /** Something has happened on this node, so there may be work. */
  public void wake() {
    ticks.wake();
  }

  /** Runs a tick at once, so that the next copy can start when one has ended. */
  private void requestTick() {
    if (tickRequested.compareAndSet(false, true)) {
      thread.execute(this::tick);
    }
  }

  private void tick() {
    tickRequested.set(false);
    try {
      long nowNanos = System.nanoTime();
      replicaReporter.tick(nowNanos);
      scrubIfDue(nowNanos);
      // An old namespace lists chunks that are long deleted. They would seem lost.
      if (journal.isCaughtUpLeader()) {
        lead(nowNanos);
      } else {
        repair.clear();
        absences.clear();
        replicationCount.clear();
        graceTime.clear();
      }
    } catch (RuntimeException e) {
      LOG.warn("repair failed; the next tick tries again", e);
    }
  }

  private void lead(long nowNanos) {
    Journal.Reading reading = journal.readLocal();
    Namespace namespace = reading.namespace();
    NodeAvailability cluster = snapshot(namespace, nowNanos);
    replicationCount.tick(reading, cluster, repair.reported(), repair.failed(), nowNanos);
    long leftNanos = absences.graceLeftNanos(nowNanos, graceNanos());
    graceTime.tick(namespace, cluster, leftNanos, nowNanos);
    FencingIndex.Point fence = repair.isIdle(namespace, cluster) ? null : LeaderTerm.fence(journal);
    if (fence != null || leftNanos > 0) {
      wake();
    }
    if (fence != null) {
      long bytesPerSecond =
          orDefault(repairSettings.get().getBytesPerSecond(), DEFAULT_BYTES_PER_SECOND);
      repair.tick(new ReplicationRepair.Round(namespace, cluster, fence, bytesPerSecond, nowNanos));
    }
    if (nowNanos - collectedNanos >= COLLECT_EVERY_NANOS
        && !repairSettings.get().getKeepOrphans()) {
      collectedNanos = nowNanos;
      var unused = garbageCollector.collect(membership.alive(), COLLECT_OLDER_MILLIS);
    }
  }

  private void scrubIfDue(long nowNanos) {
    long millis = orDefault(repairSettings.get().getScrubEveryMillis(), DEFAULT_SCRUB_MILLIS);
    if (nowNanos - scrubbedNanos >= TimeUnit.MILLISECONDS.toNanos(millis)) {
      scrubbedNanos = nowNanos;
      scrubber.beginUnlessRunning();
    }
  }

  private long graceNanos() {
    return TimeUnit.MILLISECONDS.toNanos(
        orDefault(repairSettings.get().getGraceMillis(), DEFAULT_GRACE_MILLIS));
  }

  private static long orDefault(long setting, long otherwise) {
    return setting == 0 ? otherwise : setting;
  }

  private NodeAvailability snapshot(Namespace namespace, long nowNanos) {
    List<Member> members = membership.members();
    List<NodeId> all = members.stream().map(m -> new NodeId(m.getNode())).toList();
    List<NodeId> alive =
        members.stream()
            .filter(m -> m.getHealth() == Health.ALIVE)
            .map(m -> new NodeId(m.getNode()))
            .toList();
    absences.observe(all, alive, nowNanos);
    SortedMap<NodeId, NodeStatus> nodes = new TreeMap<>();
    for (Member member : members) {
      NodeId node = new NodeId(member.getNode());
      var presence = absences.presence(node, nowNanos, graceNanos());
      // For repair, a witness is a node that is always drained.
      boolean draining =
          namespace.draining().contains(node) || !channels.sites().storesChunks(node);
      nodes.put(
          node, new NodeStatus(node, member.getZone(), member.getFreeBytes(), presence, draining));
    }
    return new NodeAvailability(settings.replicas(), nodes, repair.avoid(nowNanos), placement);
  }

  /** Receives a node's report about its replicas. The leader keeps it until another node leads. */
  public CompletableFuture<ReportResponse> report(ReportRequest report) {
    requireLeader();
    if (!journal.isCaughtUpLeader()) { // the node would compare its disk with an old namespace
      throw new DefiniteFailure(Failure.Code.NO_LEADER, settings.node() + " still applies its log");
    }
    return CompletableFuture.supplyAsync(() -> accept(report), thread);
  }

  private ReportResponse accept(ReportRequest report) {
    NodeId node = new NodeId(report.getNode());
    ReportedReplicas reported = repair.reported();
    Namespace namespace = journal.readLocal().namespace();
    for (ChunkId id : report.getFaultyList()) {
      PlacedChunk chunk = namespace.chunk(id);
      if (id.getFragment() == 0 || (chunk != null && chunk.lists(node, ChunkKey.of(id)))) {
        reported.addFaulty(ChunkKey.of(id).whole(), node);
      }
    }
    report.getUnlistedList().forEach(id -> reported.addUnlisted(ChunkKey.of(id), node));
    return ReportResponse.newBuilder().setAppliedIndex(journal.readLocal().appliedIndex()).build();
  }

  /** Starts a task that the lab requests. */
  public CompletableFuture<BeginResponse> begin(BeginRequest request) {
    switch (request.getKindCase()) {
      case SCRUB:
        // Waits for all files that were acknowledged before. If the node is cut off, it scrubs the
        // files that it knows.
        return journal
            .readLinearizable()
            .handle((reading, cutOff) -> cutOff == null)
            .thenApplyAsync(
                upToDate -> scrubber.begin(false, request.getScrub().getParity()), thread);
      case DRAINING:
        Operation.Builder drain = Operation.newBuilder().setSetDraining(request.getDraining());
        return CompletableFuture.runAsync(() -> requireFreeNodes(request.getDraining()), thread)
            .thenCompose(checked -> LeaderTerm.propose(journal, drain))
            .thenApply(done -> BeginResponse.getDefaultInstance());
      case COLLECT:
        requireLeader();
        if (repairSettings.get().getKeepOrphans() && request.getCollect().getUpload().isEmpty()) {
          throw new DefiniteFailure(
              Failure.Code.UNSUPPORTED,
              "garbage collection is off after a forced recovery; nothing was deleted");
        }
        return garbageCollector
            .collect(membership.alive(), request.getCollect())
            .thenApply(marked -> BeginResponse.newBuilder().setChunks(marked).build());
      case REBALANCE:
        requireLeader();
        return CompletableFuture.supplyAsync(this::rebalance, thread);
      default:
        throw new DefiniteFailure(Failure.Code.BAD_REQUEST, "nothing was asked for");
    }
  }

  /** Refuses a drain that could never end. */
  private void requireFreeNodes(SetDraining drain) {
    if (!drain.getOn() || !journal.leads()) {
      return;
    }
    Namespace namespace = journal.readLocal().namespace();
    long stuck =
        DrainProgress.withoutFreeNode(
            namespace, new NodeId(drain.getNode()), snapshot(namespace, System.nanoTime()));
    if (stuck > 0) {
      throw new DefiniteFailure(
          Failure.Code.INSUFFICIENT_REPLICAS,
          "%s has %s that no other live node is free to take; add a node first: member add"
              .formatted(drain.getNode(), stuck + (stuck == 1 ? " fragment" : " fragments")));
    }
  }

  private BeginResponse rebalance() {
    long nowNanos = System.nanoTime();
    Namespace namespace = journal.readLocal().namespace();
    List<RebalancePlan.Move> moves =
        repair.rebalance(namespace, snapshot(namespace, nowNanos), nowNanos);
    return BeginResponse.newBuilder()
        .setChunks(moves.size())
        .setBytes(moves.stream().mapToLong(m -> m.chunk().bytesOnNode()).sum())
        .build();
  }

  private void requireLeader() {
    if (!journal.leads()) {
      var failure = Failure.newBuilder().setCode(Failure.Code.NOT_LEADER);
      failure.setLeader(journal.leaderName()).setMessage(settings.node() + " does not lead");
      throw new DefiniteFailure(failure.build());
    }
  }

  /** Fills in orphans and draining. Call it after the journal has filled in its part. */
  public void describe(NodeState.Builder state) {
    if (state.getQuarantinedCount() == 0) {
      journal.readLocal().namespace().draining().forEach(n -> state.addDraining(n.name()));
      long orphans = replicaReporter.orphans();
      if (orphans >= 0) {
        state.setOrphans(orphans);
      }
    }
  }

  @Override
  public void close() {
    scrubber.close();
    thread.shutdownNow();
  }
}
