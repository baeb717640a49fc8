package sandstore.node.raft;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.RaftServiceFactory;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import io.grpc.ServerServiceDefinition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.node.journal.Journal;
import sandstore.node.journal.JournalContext;
import sandstore.node.journal.JournalEvents;
import sandstore.node.journal.QuarantinedException;
import sandstore.node.journal.QuarantinedJournal;
import sandstore.node.journal.VotingGroup;
import sandstore.node.metadata.MemberTable;
import sandstore.node.observe.EventReporter;
import sandstore.proto.Claim;
import sandstore.proto.Event;
import sandstore.proto.Failure;
import sandstore.proto.HeartbeatRequest;
import sandstore.proto.LogItem;
import sandstore.proto.NodeState;
import sandstore.proto.Operation;
import sandstore.wire.Channels;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.clock.NamedTimer;
import sandstore.wire.clock.RealTime;
import sandstore.wire.events.IdleEvents;
import sandstore.wire.settings.NodeSettings;
import sandstore.wire.settings.OwnRaftSettings;
import sandstore.wire.transport.ActivityPoll;
import sandstore.wire.transport.DaemonThreads;
import sandstore.wire.transport.EventLoops;

/** The journal of topology {@code raft}: this node as a member of a SOFAJRaft group. */
public final class RaftJournal implements Journal {
  /** The subfolder of a node that holds {@code log/}, {@code meta} and {@code snapshots/}. */
  public static final String FOLDER = "raft";

  /** An operation and its envelope must fit into one message between peers. */
  static final int MAX_OPERATION_BYTES = 3 << 20;

  private static final Logger LOG = LoggerFactory.getLogger(RaftJournal.class);
  private static final byte[] NO_CONTEXT = {};
  private static final int MAX_RPC_MILLIS = 3_000;
  private static final int TICK_MILLIS = 50;
  private static final int STEP_TICK_MILLIS = 5;
  private static final int TICKS_AFTER_ACTIVITY = 20;
  private static final int IDLE_THREAD_SECONDS = 5;

  private final JournalContext context;
  private final NodeSettings settings;
  private final SnapshotPolicy policy;
  private final PeerId self;
  private final FailStop failStop;
  private final RoleReporter roles;
  private final ReplicationProgress replication;
  private final LogProgressReporter progress;
  private final NamespaceStateMachine machine;
  private final Executor executor;
  private final ScheduledExecutorService timer;
  private final ActivityPoll ticks;

  /** Reports a commit within the step of a stopped clock that has caused it. */
  private final ActivityPoll stepTicks;

  private final ProposalBatcher<Proposal> batcher;
  private final RaftConnections connections;
  private final ServerServiceDefinition service;
  private final HistoryCheck history;
  private final long process = ThreadLocalRandom.current().nextLong();
  private volatile Claim claim = Claim.getDefaultInstance();
  private volatile boolean timersSuspended;
  private volatile @Nullable RaftFiles opened;
  private volatile @Nullable RaftMember member;

  /** Stays set after {@link #close}, because a stopping node still has a term and a log. */
  private volatile @Nullable RaftMember lastMember;

  private volatile @Nullable ReadIndex readIndex;
  private volatile @Nullable CommitBreakpoint commits;

  /** Answers in place of this journal, after its peers have made the node leave Raft. */
  private volatile @Nullable QuarantinedJournal quarantined;

  /**
   * @param channels to the peers; close them after this journal
   */
  public RaftJournal(JournalContext context, Channels channels) {
    this(context, channels, SnapshotPolicy.DEFAULT);
  }

  @RealTime("polls and batches must continue during a stop")
  RaftJournal(JournalContext context, Channels channels, SnapshotPolicy policy) {
    this.context = context;
    this.settings = context.settings();
    this.policy = policy;
    this.self = Peers.of(settings.node(), settings.generation());
    EventReporter reporter = this::report;
    this.failStop = new FailStop(reporter, context.fatal());
    this.roles = new RoleReporter(self, context.clock(), reporter);
    this.replication = new ReplicationProgress(reporter);
    this.progress = new LogProgressReporter(reporter);
    var pool = (ThreadPoolExecutor) Executors.newCachedThreadPool(new DaemonThreads("raft"));
    pool.setKeepAliveTime(IDLE_THREAD_SECONDS, TimeUnit.SECONDS);
    this.executor = pool;
    this.timer = Executors.newSingleThreadScheduledExecutor(new DaemonThreads("raft-watch"));
    Runnable tick = () -> Optional.ofNullable(member).ifPresent(RaftMember::tick);
    this.ticks = new ActivityPoll(timer, TICK_MILLIS, TICKS_AFTER_ACTIVITY, tick);
    this.stepTicks =
        new ActivityPoll(timer, STEP_TICK_MILLIS, TICKS_AFTER_ACTIVITY, this::reportProgressNow);
    this.batcher = new ProposalBatcher<>(timer, this::append);
    this.machine =
        new NamespaceStateMachine(
            reporter, context.effects(), roles, progress, failStop, executor, this::checkCommit);
    Runnable onPreVote = () -> Optional.ofNullable(member).ifPresent(RaftMember::preVoteGranted);
    var listener =
        new RaftMessageListener(
            roles, replication, onPreVote, this::onActivity, this::checkCommit, context.clock());
    long timeout = Math.min(settings.timing().electionTimeout().toMillis(), MAX_RPC_MILLIS);
    JournalEvents events = new JournalEvents(reporter);
    var requests =
        new RequestExplainer(settings.node().name(), events, this::stateReader, channels::hasHolds);
    var replies =
        new ReplyExplainer(events, this::stateReader, channels::hasHolds, replication, listener);
    this.connections =
        new RaftConnections(
            channels, executor, listener, replies, (int) timeout, () -> timersSuspended);
    Path folder = settings.folder().resolve(FOLDER);
    this.history = new HistoryCheck(context, folder, channels, executor, new CheckedPeer());
    this.service =
        new PeerService(executor, listener, this::canAppendAtOnce, history, requests).definition();
  }

  private final class CheckedPeer implements HistoryCheck.Peer {
    @Override
    public long term() {
      RaftFiles files = opened;
      return files == null ? 0 : files.meta().getTerm();
    }

    @Override
    public MemberTable members() {
      return running().membersInLog();
    }

    @Override
    public CompletableFuture<?> confirmLeadership() {
      return leads() ? readLinearizable() : CompletableFuture.failedFuture(notLeader());
    }

    @Override
    public void quarantine(QuarantinedException reason) {
      LOG.error("quarantined: {}", reason.getMessage());
      quarantined = new QuarantinedJournal(reason);
      close();
      context
          .reporter()
          .report(JournalEvents.quarantined(reason.what(), String.valueOf(reason.getMessage())));
    }
  }

  private @Nullable PeerStateReader stateReader() {
    RaftMember m = member;
    return m == null ? null : m.stateReader();
  }

  private void onActivity() {
    ticks.wake();
    if (context.clock().state().messagesWait()) {
      stepTicks.wake();
    }
  }

  private void reportProgressNow() {
    checkCommit();
    Optional.ofNullable(member).ifPresent(RaftMember::pollProgress);
    progress.report();
  }

  private void checkCommit() {
    CommitBreakpoint breakpoint = commits;
    if (breakpoint != null) {
      breakpoint.check();
    }
  }

  private List<NamedTimer> pendingTimers() {
    RaftMember m = member;
    return m == null ? List.of() : m.pendingTimers();
  }

  private boolean canAppendAtOnce(AppendEntriesRequest request) {
    RaftMember m = member;
    return m != null && m.canAppendAtOnce(request);
  }

  /** After an event, JRaft's state may change without a callback. */
  private void report(Event.Builder event) {
    if (!IdleEvents.includes(event)) {
      onActivity();
    }
    context.reporter().report(event);
  }

  @Override
  public List<ServerServiceDefinition> services() {
    return List.of(service);
  }

  @Override
  public void start() throws IOException {
    if (context.disk().exists(settings.folder().resolve(OwnRaftSettings.FOLDER))) {
      throw new IOException("a learner's Raft wrote this folder, and SOFAJRaft does not open it");
    }
    Path folder = settings.folder().resolve(FOLDER);
    EventReporter reporter = this::report;
    RaftFiles files =
        RaftFiles.open(
            context.disk(),
            folder,
            self,
            reporter,
            roles::onCandidate,
            this::saved,
            failStop,
            executor);
    opened = files;
    files.snapshots().onDamage(this::reportDamage);
    checkRejoin(files);
    new ForcedStart(files, self)
        .applyIfPresent(
            context.disk(), settings.folder().resolve(NodeSettings.FORCED_CONFIGURATION_FILE));
    GroupExecutor.SHARED.serve(settings.cluster());
    Node node = RaftServiceFactory.createRaftNode(settings.cluster(), self);
    RaftNodeOptions options = RaftNodeOptions.of(settings, connections);
    options.setFsm(machine);
    options.setServiceFactory(files);
    // JRaft only checks that the address is known. It stays, because clusters in one JVM share it.
    NodeManager.getInstance().addAddress(self.getEndpoint());
    var timers = new RaftTimers(settings, context.clock());
    boolean joined = false;
    try {
      joined = ClockTimerFactory.init(timers, () -> node.init(options));
    } finally {
      if (!joined) {
        timers.shutdown();
        files.log().close();
      }
    }
    if (!joined) {
      throw new IOException("raft did not start; the node's log file says why");
    }
    options.stretchTimeouts(context.clock());
    commits = new CommitBreakpoint(node, context.breakpoints());
    context.clock().addTimers(this::pendingTimers);
    RaftMember started =
        new RaftMember(
            node,
            files,
            machine,
            roles,
            replication,
            progress,
            policy,
            history,
            timers,
            settings.elections());
    readIndex =
        new ReadIndex(
            context.clock(),
            answer -> node.readIndex(NO_CONTEXT, answer),
            () ->
                progress.ofRead(
                    settings.node(), leader(), connections.listener().confirmedReadIndex()),
            EventLoops.SHARED, // it gets the reads and the replies, so no other thread must wake
            EventLoops.SHARED,
            2L * connections.timeoutMillis(),
            this::readingOf);
    started.suspendElectionTimers(timersSuspended);
    lastMember = started;
    member = started;
    ticks.wake();
    timer.execute(() -> started.watchLeader(timer));
  }

  private void checkRejoin(RaftFiles files) throws IOException {
    claim =
        Claim.newBuilder()
            .setGeneration(settings.generation())
            .setIncarnation(context.incarnation())
            .setProcess(process)
            .setLastIndex(Math.max(files.log().lastIndex(), files.snapshots().index()))
            .setMetaVersion(files.meta().version())
            .build();
    try {
      history.start(files, claim);
    } catch (IOException | RuntimeException e) {
      files.meta().shutdown();
      files.logStorage().shutdown();
      throw e;
    }
  }

  /**
   * Adds the state at which this process started, what it has stored since, and a leader's
   * learners.
   */
  @Override
  public void addToHeartbeat(HeartbeatRequest.Builder heartbeat) {
    RaftFiles files = opened;
    if (files != null && quarantined == null) {
      heartbeat.setClaim(claim).setMetaVersion(files.meta().version());
      heartbeat.setDurableIndex(history.tracker().history().committed());
    }
    RaftMember m = member;
    if (m != null && leads()) {
      heartbeat.addAllLearners(m.learners());
    }
  }

  private void saved(SnapshotFile file, long stateHash) {
    RaftMember m = member;
    if (m != null) {
      m.snapshotSaved();
    }
    context.events().snapshotSaved(file.index(), file.term(), file.bytes(), stateHash);
  }

  private void reportDamage(SnapshotFile file, String problem) {
    Event.Builder event = Event.newBuilder();
    event.getSnapshotDamagedBuilder().setIndex(file.index()).setProblem(problem);
    report(event);
  }

  private RaftMember running() {
    RaftMember m = member;
    if (m == null) {
      throw new DefiniteFailure(Failure.Code.NO_LEADER, "Raft is not running on this node");
    }
    return m;
  }

  @Override
  public CompletableFuture<Outcome> propose(Operation operation) {
    Journal stopped = quarantined;
    if (stopped != null) {
      return stopped.propose(operation);
    }
    byte[] bytes = operation.toByteArray();
    if (bytes.length > MAX_OPERATION_BYTES) {
      String problem =
          "an operation of "
              + bytes.length
              + " bytes is too long; the most is "
              + MAX_OPERATION_BYTES;
      return CompletableFuture.failedFuture(new DefiniteFailure(Failure.Code.BAD_REQUEST, problem));
    }
    if (!leads()) {
      return CompletableFuture.failedFuture(notLeader());
    }
    Proposal proposal = new Proposal(bytes, executor, batcher::onFinished);
    batcher.add(proposal);
    return proposal.future();
  }

  private void append(List<Proposal> batch) {
    RaftMember m = member;
    for (Proposal proposal : batch) {
      try {
        if (m == null) {
          throw new IllegalStateException("not a member any more");
        }
        m.node().apply(proposal.task());
      } catch (IllegalStateException e) {
        proposal.failed(new DefiniteFailure(Failure.Code.NO_LEADER, "this node is stopping", e));
      }
    }
  }

  /** A proposal only enters JRaft's queue. JRaft rejects work when that is full. */
  @Override
  public boolean isNonBlocking() {
    return true;
  }

  private DefiniteFailure notLeader() {
    NodeId leader = leader();
    if (leader == null || leader.equals(settings.node())) {
      return new DefiniteFailure(Failure.Code.NO_LEADER, "this node knows of no leader");
    }
    var failure = Failure.newBuilder().setCode(Failure.Code.NOT_LEADER).setLeader(leader.name());
    return new DefiniteFailure(failure.setMessage("ask " + leader + ", which leads").build());
  }

  @Override
  public CompletableFuture<Reading> readLinearizable() {
    Journal stopped = quarantined;
    if (stopped != null) {
      return stopped.readLinearizable();
    }
    ReadIndex r = readIndex;
    return r == null ? CompletableFuture.failedFuture(notLeader()) : r.begin();
  }

  private Reading readingOf(long index) {
    NamespaceStateMachine.State state = machine.state();
    return new Reading(state.namespace(), Math.max(index, state.index()), 0, false);
  }

  @Override
  public Reading readLocal() {
    Journal stopped = quarantined;
    if (stopped != null) {
      return stopped.readLocal();
    }
    RaftMember m = member;
    long applied = m == null ? 0 : m.node().getLastAppliedLogIndex();
    NamespaceStateMachine.State state = machine.state();
    return new Reading(
        state.namespace(), Math.max(applied, state.index()), roles.silentMillis(), true);
  }

  @Override
  public @Nullable NodeId leader() {
    RaftMember m = member;
    PeerId leader = m == null ? null : m.node().getLeaderId();
    return leader == null ? null : Peers.node(leader);
  }

  @Override
  public boolean leads() {
    RaftMember m = member;
    return m != null && m.node().isLeader(false);
  }

  @Override
  public boolean isCaughtUpLeader() {
    return leads() && roles.isCaughtUpLeader();
  }

  @Override
  public void describe(NodeState.Builder to) {
    to.setElectionTimeoutMillis(
        settings.manual() ? 0 : settings.timing().electionTimeout().toMillis());
    Journal stopped = quarantined;
    RaftMember m = lastMember;
    if (stopped != null) {
      stopped.describe(to);
    } else if (m != null) {
      m.describe(to);
    }
  }

  @Override
  public List<LogItem> entries(long first, int limit) {
    RaftMember m = member;
    return m == null || limit <= 0 ? List.of() : m.log().items(first, limit);
  }

  @Override
  public String elect() {
    return running().elect();
  }

  @Override
  public void suspendElectionTimers(boolean suspended) {
    timersSuspended = suspended;
    Optional.ofNullable(member).ifPresent(m -> m.suspendElectionTimers(suspended));
  }

  @Override
  public void disablePreVote(boolean disabled) {
    Optional.ofNullable(member).ifPresent(m -> m.disablePreVote(disabled));
  }

  @Override
  public Optional<VotingGroup> group() {
    return quarantined != null
        ? Optional.empty()
        : Optional.of(
            new RaftGroup(
                self, this::running, this::notLeader, failStop, history, this::appliedMembers));
  }

  /** A node can go into quarantine while it runs. Its table then rejects no peer. */
  private MemberTable appliedMembers() {
    return quarantined == null ? machine.state().namespace().members() : MemberTable.EMPTY;
  }

  /**
   * Saves a snapshot now. The log keeps the entries since the previous snapshot, for followers that
   * lag a little.
   *
   * @return the snapshot's index once it is durable, or a DefiniteFailure
   */
  public CompletableFuture<Long> snapshot() {
    return running().snapshot();
  }

  @Override
  public synchronized void close() {
    RaftMember m = member;
    member = null;
    readIndex = null;
    failStop.disable();
    timer.shutdownNow();
    batcher.close();
    if (m != null) {
      m.shutDown();
    }
    history.close();
    // The executor stays open for late replies. Its threads end when they are idle.
  }
}
