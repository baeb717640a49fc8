package sandstore.node.journal;

import io.grpc.ServerServiceDefinition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.node.membership.Membership;
import sandstore.node.rule.FencingRule;
import sandstore.proto.Failure;
import sandstore.proto.HeartbeatRequest;
import sandstore.proto.LogItem;
import sandstore.proto.NodeState;
import sandstore.proto.Operation;
import sandstore.proto.ReplicateRequest;
import sandstore.proto.ReplicateResponse;
import sandstore.proto.Role;
import sandstore.wire.Channels;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.UnknownOutcome;
import sandstore.wire.clock.ClockScheduler;
import sandstore.wire.clock.NamedTimer;
import sandstore.wire.failover.FailoverPolicy;
import sandstore.wire.failover.HeartbeatState;
import sandstore.wire.failover.InSyncReplicas;
import sandstore.wire.settings.NodeSettings;
import sandstore.wire.transport.PeriodicTask;

/**
 * The journal of topology {@code replicated}: primary-backup replication without consensus.
 *
 * <p>The primary appends an operation to its log, and sends it to the in-sync backups. It
 * acknowledges the operation when all of them have forced it. It removes a silent backup from the
 * {@link InSyncReplicas} first, and adds it again when it has caught up. {@link FailoverPolicy}
 * chooses an in-sync backup as the next primary. When two primaries meet, the higher view wins. The
 * other node discards the entries that the winner lacks.
 *
 * <p>Crashes lose no acknowledged write, but partitions do. Each side believes that the other is
 * down, and both acknowledge writes. Afterwards, the writes of one side are discarded. Reads can be
 * stale too, because every node that believes it is the primary answers them. This topology exists
 * to show these problems, which {@code raft} solves. Older files survive, because {@link
 * RevocableEffects} keeps their chunks.
 *
 * <p>A backup applies an entry as soon as it is forced, before the acknowledgement. So a new
 * primary answers reads only when all in-sync replicas have its whole log. Otherwise a client could
 * read an entry that is lost later.
 *
 * <p>{@link PrimaryRole} and {@link BackupRole} implement the roles, and share a {@link
 * ReplicaState}. This class switches between the roles. Its monitor serializes requests,
 * heartbeats, proposals and timer ticks.
 */
public final class PrimaryBackupJournal implements Journal {
  private static final Logger LOG = LoggerFactory.getLogger(PrimaryBackupJournal.class);
  private static final long TICK_MILLIS = 50;

  private final NodeSettings settings;
  private final JournalContext context;
  private final Channels channels;
  private final Membership membership;
  private final JournalEvents events;
  private final FencingReporter fencing;
  private final List<BackupSender> senders = new ArrayList<>();
  private final ClockScheduler timer;

  // All below is guarded by this object's monitor.
  private @Nullable ReplicaState replica; // set by start()
  private @Nullable PrimaryRole leading; // while this node believes that it is the primary
  private boolean closed;
  private boolean unfenced;

  public PrimaryBackupJournal(JournalContext context, Channels channels, Membership membership) {
    this.context = context;
    this.timer = context.clock().newScheduler("primary-backup");
    this.settings = context.settings();
    this.channels = channels;
    this.membership = membership;
    this.events = context.events();
    this.fencing = new FencingReporter(settings.node(), events);
  }

  @Override
  public synchronized void start() throws IOException {
    replica = new ReplicaState(context, membership);
    for (NodeId peer : settings.others()) {
      senders.add(
          new BackupSender(this, channels, peer, settings.timing().suspectAfter().toMillis()));
    }
    Future<?> ticks =
        PeriodicTask.withFixedDelay(
            timer, this::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    context.clock().addTimers(() -> takeover(ClockScheduler.dueNanos(ticks)));
  }

  private synchronized List<NamedTimer> takeover(long nextTickNanos) {
    return !closed && leading == null && replica().decideFailover().chooses(settings.node())
        ? List.of(new NamedTimer(NamedTimer.Kind.ELECTION, "", nextTickNanos))
        : List.of();
  }

  private ReplicaState replica() {
    return Objects.requireNonNull(replica, "not started");
  }

  // ---- role changes

  private synchronized void tick() {
    if (closed) {
      return;
    }
    try {
      readHeartbeats();
      replica().log().effects().stableUpTo(replica().stableIndex());
      if (leading != null) {
        leading.checkBackups();
        leading.advance();
      } else {
        replica().checkPrimary();
        FailoverPolicy.Decision decision = replica().decideFailover();
        if (decision.chooses(settings.node())) {
          replica().lead(decision);
          leading = new PrimaryRole(replica(), events, timer);
          leading.advance();
        }
      }
      notifyAll();
    } catch (IOException | RuntimeException e) {
      stop(e); // an exception would silently end the ticks
    }
  }

  /** Follows a new primary, or adopts its in-sync replicas, as announced in heartbeats. */
  private void readHeartbeats() throws IOException {
    for (NodeId peer : settings.others()) {
      HeartbeatState state = replica().stateOf(peer);
      if (state == null || !state.primary()) {
        continue;
      }
      InSyncReplicas theirs = state.inSyncReplicas();
      if (replica().shouldFollow(peer, theirs.view())) {
        follow(peer, theirs, peer + " has term " + theirs.view());
      } else {
        replica().learn(theirs);
      }
    }
  }

  private void follow(NodeId newPrimary, InSyncReplicas theirs, String reason) throws IOException {
    long ownView = replica().view();
    replica().enterViewOf(theirs);
    PrimaryRole led = leading;
    leading = null;
    if (led != null) {
      fencing.onStepDown(ownView, newPrimary, theirs.view());
      events.steppedDown(replica().view(), reason, /* transfer= */ false, /* deposed= */ true);
    }
    replica().follow(newPrimary, reason);
    if (led != null) {
      led.stepDown(); // last, because its clients may ask for the new primary at once
    }
    notifyAll();
  }

  // ---- as primary

  @Override
  public synchronized CompletableFuture<Outcome> propose(Operation operation) {
    if (closed) {
      return CompletableFuture.failedFuture(
          new DefiniteFailure(Failure.Code.UNREACHABLE, settings.node() + " is stopping"));
    }
    if (leading == null) {
      return CompletableFuture.failedFuture(replica().refusal());
    }
    try {
      CompletableFuture<Outcome> outcome = leading.propose(operation);
      notifyAll();
      return outcome;
    } catch (IOException e) {
      stop(e);
      return CompletableFuture.failedFuture(
          new UnknownOutcome(Failure.Code.DISK_FAILED, "the log's disk failed", e));
    }
  }

  /** Blocks until there is something to send to this backup. */
  synchronized ReplicateRequest awaitWork(NodeId backup) throws InterruptedException, IOException {
    while (true) {
      while (closed || leading == null || !leading.hasWork(backup)) {
        wait();
      }
      PrimaryRole role = leading;
      try {
        return role.requestFor(backup);
      } catch (QuarantinedException e) {
        LOG.error("cannot update {}, because the log is damaged", backup, e);
        role.block(backup);
      }
    }
  }

  /** Blocks until the next tick, or until something else has changed. */
  @SuppressWarnings("WaitNotInLoop") // an early retry does no harm
  synchronized void pause() throws InterruptedException {
    wait();
  }

  synchronized void answered(NodeId backup, ReplicateRequest request, ReplicateResponse response)
      throws IOException {
    long itsView = response.getView();
    replica().observeView(itsView);
    if (closed || leading == null || request.getView() != replica().view()) {
      return;
    }
    if (response.getAccepted()) {
      leading.accepted(backup, request);
    } else if (itsView > replica().view()) {
      InSyncReplicas theirs = InSyncReplicas.of(response.getStanding());
      follow(replica().ownerOf(itsView), theirs, backup + " has seen term " + itsView);
    } else {
      leading.refused(backup, request, response);
    }
    notifyAll();
  }

  // ---- as backup

  synchronized ReplicateResponse replicate(ReplicateRequest request) throws IOException {
    BackupRole backupRole = new BackupRole(replica());
    long itsView = request.getView();
    if (closed) {
      return backupRole.answer(false);
    }
    boolean obeyed = obeys(itsView);
    fencing.onRequest(request, replica().view(), obeyed);
    if (!obeyed) {
      return backupRole.answer(false);
    }
    NodeId from = new NodeId(request.getPrimary());
    InSyncReplicas theirs = InSyncReplicas.of(request.getStanding());
    if (replica().shouldFollow(from, itsView)) {
      follow(from, theirs, from + " is primary in term " + itsView);
    } else {
      replica().learn(theirs);
    }
    return backupRole.replicate(request);
  }

  /** A primary never obeys an earlier one: it would append to one log in two views. */
  private boolean obeys(long sendersView) {
    return leading != null
        ? sendersView >= replica().view()
        : unfenced || FencingRule.obeys(sendersView, replica().view());
  }

  @Override
  public synchronized void disableFencing(boolean disabled) {
    unfenced = disabled;
  }

  // ---- in both roles

  /** Halts the node, because it could lose acknowledged writes if it continued. */
  void stop(Exception e) {
    LOG.error("the journal stops", e);
    events.report(JournalEvents.diskFailed("journal", e));
    context.fatal().run();
  }

  @Override
  public synchronized CompletableFuture<Reading> readLinearizable() {
    // Not linearizable: every node that believes it is the primary answers.
    if (leading == null) {
      return CompletableFuture.failedFuture(replica().refusal());
    }
    if (!leading.mayAnswerReads()) {
      String problem =
          settings.node() + " has just become primary, and its backups lack a part of its log";
      return CompletableFuture.failedFuture(new DefiniteFailure(Failure.Code.NO_LEADER, problem));
    }
    return CompletableFuture.completedFuture(readLocal());
  }

  @Override
  public synchronized Reading readLocal() {
    AppliedLog log = replica().log();
    return new Reading(log.namespace(), log.applied(), 0, leading == null);
  }

  @Override
  public synchronized @Nullable NodeId leader() {
    return replica().primary();
  }

  @Override
  public synchronized boolean leads() {
    return leading != null;
  }

  @Override
  public synchronized boolean mayUndoMoves() {
    return replica().log().effects().mayUndoMoves();
  }

  @Override
  public synchronized void addToHeartbeat(HeartbeatRequest.Builder heartbeat) {
    replica().heartbeatState(leading != null).writeTo(heartbeat);
  }

  @Override
  public synchronized void describe(NodeState.Builder state) {
    AppliedLog log = replica().log();
    Role role = leading != null ? Role.PRIMARY : Role.BACKUP;
    JournalEvents.describe(state, log.log(), log.namespace());
    state.setRole(role).setTerm(replica().view()).setLeader(leaderName());
    state.setSync(replica().syncState());
    if (leading != null) {
      leading.describe(state);
    }
  }

  @Override
  public synchronized List<LogItem> entries(long first, int limit) {
    return LogItemFormat.list(replica().log().log(), first, limit);
  }

  @Override
  public String elect() {
    return "replicated has no elections: the first in-sync backup takes over from a silent primary";
  }

  @Override
  public List<ServerServiceDefinition> services() {
    return List.of(new ReplicateEndpoint(this).bindService());
  }

  @Override
  public void close() {
    senders.forEach(BackupSender::close);
    synchronized (this) {
      closed = true;
      timer.shutdown(); // queued acknowledgements are still sent
      if (leading != null) {
        leading.stepDown();
      }
      try {
        replica().close();
      } catch (IOException e) {
        LOG.warn("failed to close the log", e);
      }
    }
  }
}
