package sandstore.node.repair;

import com.google.common.collect.SetMultimap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.node.chunk.ChunkStore;
import sandstore.node.journal.Journal;
import sandstore.node.membership.Membership;
import sandstore.node.metadata.Namespace;
import sandstore.node.observe.EventReporter;
import sandstore.node.placement.ClusterCopies;
import sandstore.node.placement.PlacementPolicy;
import sandstore.proto.BeginRequest;
import sandstore.proto.BeginResponse;
import sandstore.proto.Failure;
import sandstore.proto.Holding;
import sandstore.proto.NodeState;
import sandstore.proto.Operation;
import sandstore.proto.RemovalRequest;
import sandstore.proto.RemovalResponse;
import sandstore.proto.RepairSettings;
import sandstore.proto.ReportRequest;
import sandstore.proto.ReportResponse;
import sandstore.proto.SetDraining;
import sandstore.wire.Channels;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.clock.ClockScheduler;
import sandstore.wire.clock.ClusterClock;
import sandstore.wire.clock.NamedTimer;
import sandstore.wire.clock.RealTime;
import sandstore.wire.settings.NodeSettings;
import sandstore.wire.transport.ActivityPoll;
import sandstore.wire.transport.PeriodicTask;

/**
 * Runs all repair work on one thread, every 250 ms, or once a second on an idle node: each node
 * compares its own replicas with the metadata, and the leader repairs those of all nodes.
 */
public final class RepairScheduler implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RepairScheduler.class);
  private static final long EVERY_MILLIS = 250;
  private static final long IDLE_EVERY_MILLIS = 1_000;
  private static final int TICKS_AFTER_ACTIVITY = 8;

  private static final long DEFAULT_SCRUB_MILLIS = TimeUnit.HOURS.toMillis(1);
  private static final long COLLECT_EVERY_NANOS = TimeUnit.MINUTES.toNanos(10);
  private static final long COLLECT_OLDER_MILLIS = TimeUnit.MINUTES.toMillis(10);

  private final NodeSettings settings;
  private final Journal journal;

  private final Membership membership;

  private final Supplier<RepairSettings> repairSettings;
  private final ClockScheduler thread;
  private final ActivityPoll ticks;
  private final ClusterClock clock;
  private final ReplicaReporter replicaReporter;
  private final Scrubber scrubber;
  private final LeaderProposals proposals;
  private final RepairLeader leader;
  private final GarbageCollector garbageCollector;

  private final AtomicBoolean tickRequested = new AtomicBoolean();
  private long scrubbedNanos;
  private long collectedNanos;

  /**
   * @param repairSettings the current settings; read at every tick
   * @param copies read at every tick
   */
  @RealTime("log entries carry the time of day")
  public RepairScheduler(
      NodeSettings settings,
      Journal journal,
      Membership membership,
      PlacementPolicy placement,
      RepairOrder order,
      ChunkStore store,
      ReplicaDifferences differences,
      Channels channels,
      EventReporter reporter,
      Supplier<RepairSettings> repairSettings,
      ClusterCopies copies) {
    this.settings = settings;
    this.journal = journal;

    this.membership = membership;

    this.repairSettings = repairSettings;
    clock = channels.clock();
    thread = clock.newScheduler("upkeep");
    ticks = new ActivityPoll(thread, EVERY_MILLIS, TICKS_AFTER_ACTIVITY, this::tick);
    scrubbedNanos = clock.nanos();
    collectedNanos = scrubbedNanos;
    RepairCalls calls = new RepairCalls(channels);
    replicaReporter =
        new ReplicaReporter(settings.node(), journal, store, calls, differences, reporter);
    scrubber = new Scrubber(settings.node(), store, channels, journal, differences, reporter);
    proposals = new LeaderProposals(journal, System::currentTimeMillis, channels::sites, thread);
    var inputs = new RepairLeader.Inputs(membership::members, copies, repairSettings, clock::nanos);
    leader =
        new RepairLeader(
            inputs, calls, proposals, placement, order, thread, reporter, this::requestTick);
    garbageCollector = new GarbageCollector(calls, proposals);
  }

  /**
   * Starts the work. The thread also runs {@code everySecond}, so that an idle node wakes only
   * once.
   */
  public void start(Runnable everySecond) {
    var unused =
        PeriodicTask.withFixedDelay(
            thread,
            () -> {
              tick();
              everySecond.run();
            },
            IDLE_EVERY_MILLIS,
            IDLE_EVERY_MILLIS,
            TimeUnit.MILLISECONDS);
    clock.addTimers(this::timers);
    wake();
  }

  /** The leader repairs at its first tick after the grace period. */
  private List<NamedTimer> timers() {
    NamedTimer grace = leader.graceTimer();
    long nextTick = thread.nextDueNanos().orElseGet(clock::nanos);
    return grace == null
        ? List.of()
        : List.of(grace.atNextCheck(nextTick, TimeUnit.MILLISECONDS.toNanos(EVERY_MILLIS)));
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
      long nowNanos = clock.nanos();
      replicaReporter.tick(nowNanos);
      scrubIfDue(nowNanos);
      scrubber.retryReadErrors(nowNanos);
      // An old namespace lists chunks that are long deleted. They would seem lost.
      if (journal.isCaughtUpLeader()) {
        lead(nowNanos);
      } else {
        leader.clear();
      }
    } catch (RuntimeException e) {
      LOG.warn("repair failed; the next tick tries again", e);
    }
  }

  private void lead(long nowNanos) {
    if (leader.tick()) {
      wake();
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

  private static long orDefault(long setting, long otherwise) {
    return setting == 0 ? otherwise : setting;
  }

  /** Receives a node's report about its replicas. The leader keeps it until another node leads. */
  public CompletableFuture<ReportResponse> report(ReportRequest report) {
    requireLeader();
    if (!journal.isCaughtUpLeader()) { // the node would compare its disk with an old namespace
      throw new DefiniteFailure(Failure.Code.NO_LEADER, settings.node() + " still applies its log");
    }
    return CompletableFuture.supplyAsync(() -> leader.accept(report), thread);
  }

  /**
   * The replicas that were reported as damaged or missing, by whole chunk. Only a leader knows any.
   */
  public CompletableFuture<SetMultimap<ChunkKey, NodeId>> faultyReplicas() {
    return CompletableFuture.supplyAsync(leader::faultyReplicas, thread);
  }

  /** For each member, what its removal would cost. */
  public CompletableFuture<List<Holding>> holdings(Namespace namespace) {
    return CompletableFuture.supplyAsync(() -> leader.holdings(namespace), thread);
  }

  /** Checks one page of the chunks of a node that is to be removed. It changes nothing. */
  public CompletableFuture<RemovalResponse> checkRemoval(RemovalRequest request) {
    requireLeader();
    return journal
        .readLinearizable()
        .thenComposeAsync(fresh -> leader.checkRemoval(request), thread);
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
            .thenCompose(checked -> proposals.propose(drain))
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
        return CompletableFuture.supplyAsync(
            () -> leader.rebalance(request.getRebalance().getByPlacement()), thread);
      default:
        throw new DefiniteFailure(Failure.Code.BAD_REQUEST, "nothing was asked for");
    }
  }

  /** Refuses a drain that could never end. */
  private void requireFreeNodes(SetDraining drain) {
    if (drain.getOn() && journal.leads()) {
      leader.checkDrain(new NodeId(drain.getNode()));
    }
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
