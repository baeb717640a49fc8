package sandstore.node.raft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.DecisionInputs;
import com.alipay.sofa.jraft.core.NodeInternals;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.google.common.math.LongMath;
import java.io.IOException;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.node.journal.JournalEvents;
import sandstore.node.journal.VotingGroup;
import sandstore.node.metadata.MemberTable;
import sandstore.node.metadata.Namespace;
import sandstore.proto.Failure;
import sandstore.proto.LogItem;
import sandstore.proto.NodeState;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.clock.ClusterClock;
import sandstore.wire.clock.NamedTimer;
import sandstore.wire.clock.RealTime;
import sandstore.wire.error.ErrorText;
import sandstore.wire.settings.ElectionMode;
import sandstore.wire.settings.Timing;

/**
 * A running Raft peer: JRaft's node and its files. {@link #tick} polls the state for which JRaft
 * has no callback.
 */
final class RaftMember {
  private static final Logger LOG = LoggerFactory.getLogger(RaftMember.class);
  private static final long MAX_POLL_MILLIS = 1000;

  private static final long SNAPSHOT_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long MAX_RETRY_MILLIS = 250;

  /**
   * After a cluster's start, replies are late for some seconds, because the followers connect to
   * each other and compile their code. For this time, the leader does not step down.
   */
  private static final long GRACE_MILLIS = 5_000;

  private final NodeId id;
  private final PeerId self;
  private final Node node;
  private final NodeInternals internals;
  private final RaftFiles files;
  private final LogReader log;
  private final PeerStateReader stateReader;
  private final NamespaceStateMachine machine;
  private final RoleReporter roles;
  private final ReplicationProgress replication;
  private final LogProgressReporter progress;
  private final SnapshotPolicy policy;
  private final HistoryCheck check;
  private final AtomicBoolean savingSnapshot = new AtomicBoolean();
  private volatile boolean stopped;
  private volatile boolean skipsPreVote;
  private volatile boolean timersSuspended;
  private boolean inGrace; // guarded by this
  private long graceEndMillis; // guarded by this

  private long snapshotTriedAt; // ticks only
  private boolean oddTick; // ticks only

  private final RaftTimers timers;
  private final ClusterClock clock;
  private final RaftNodeOptions options;
  private final ElectionTimer electionTimer; // guards itself
  private final long pollMillis;
  private final ElectionMode elections;
  private volatile List<String> learners = List.of();
  private volatile long grantedAt; // of the newest pre-vote

  RaftMember(
      Node node,
      RaftFiles files,
      NamespaceStateMachine machine,
      RoleReporter roles,
      ReplicationProgress replication,
      LogProgressReporter progress,
      SnapshotPolicy policy,
      HistoryCheck check,
      RaftTimers timers,
      ElectionMode elections) {
    this.timers = timers;
    this.clock = timers.clock();
    this.options = (RaftNodeOptions) node.getOptions();
    Duration electionTimeout = Duration.ofMillis(options.electionMillis());
    this.snapshotTriedAt = clock.nanos() - SNAPSHOT_PAUSE_NANOS;
    this.elections = elections;
    this.check = check;
    this.self = node.getNodeId().getPeerId();
    this.id = Peers.node(self.getEndpoint());
    this.node = node;
    this.internals = new NodeInternals(node, options.electionMillis());
    this.files = files;
    this.log = new LogReader(internals, files.log());
    this.stateReader =
        new PeerStateReader(id.name(), internals, new DecisionInputs(node), files.log());
    this.machine = machine;
    this.roles = roles;
    this.replication = replication;
    this.progress = progress;
    this.policy = policy;
    this.electionTimer =
        new ElectionTimer(
            options.timing(), () -> ThreadLocalRandom.current().nextDouble(), clock.millis());
    this.pollMillis = Math.min(MAX_POLL_MILLIS, electionTimeout.toMillis());
    internals.disableElectionTimer();
    internals.setHeartbeat(Math.toIntExact(options.timing().heartbeat().toMillis()));
    internals.suspendStepDownTimer(elections == ElectionMode.ON_COMMAND);
  }

  /** See {@link sandstore.node.journal.Journal#suspendElectionTimers}. */
  synchronized void suspendElectionTimers(boolean suspended) {
    if (suspended == timersSuspended) {
      endGrace();
      return;
    }
    timersSuspended = suspended;
    inGrace = !suspended;
    graceEndMillis = clock.millis() + GRACE_MILLIS;
    internals.suspendVoteTimer(suspended);
    internals.suspendStepDownTimer(true);
  }

  private synchronized void endGrace() {
    if (inGrace) {
      inGrace = false;
      internals.suspendStepDownTimer(elections == ElectionMode.ON_COMMAND);
    }
  }

  private synchronized void endGraceIfDue() {
    if (clock.millis() >= graceEndMillis) {
      endGrace();
    }
  }

  Node node() {
    return node;
  }

  /** The learners at the last tick. Takes no lock of JRaft. */
  List<String> learners() {
    return learners;
  }

  boolean canAppendAtOnce(AppendEntriesRequest request) {
    return internals.canAppendAtOnce(request.getTerm(), request.getPrevLogIndex());
  }

  PeerStateReader stateReader() {
    return stateReader;
  }

  LogReader log() {
    return log;
  }

  /**
   * Reports changes. Runs on one thread: every 50 ms after activity, and otherwise with the
   * election timer. An exception would end the schedule.
   */
  void tick() {
    try {
      pollProgress();
      reportCommit();
      oddTick = !oddTick;
      if (oddTick) {
        NodeInternals.View view = internals.view();
        roles.compare(view);
        learners = Peers.names(view.configuration().getLearners());

        replication.report(replication.of(internals.replications(), view.term()));
        snapshotIfDue(node.getLastAppliedLogIndex());
        internals.restoreReplicators();
      }
    } catch (RuntimeException e) {
      if (!stopped) {
        LOG.warn("failed to poll the raft node", e);
      }
    }
  }

  /** Reads the commit index and the applied index. Some entries reach no callback of ours. */
  void pollProgress() {
    long applied = node.getLastAppliedLogIndex();
    NamespaceStateMachine.State state = machine.state();
    progress.advance(
        node.getLastCommittedIndex(), Math.max(applied, state.index()), state.namespace());
  }

  /**
   * Passes the newest committed entry to the check. JRaft changes its log in memory first, so the
   * history may still have another entry at that index. The term tells them apart.
   */
  private void reportCommit() {
    long index = Math.min(node.getLastCommittedIndex(), check.tracker().history().lastIndex());
    LogEntry inMemory = internals.entryInMemory(index);
    long onDisk = index > files.snapshots().index() ? files.log().term(index) : 0;
    check.onCommit(index, inMemory == null ? onDisk : inMemory.getId().getTerm());
  }

  /** Starts an election whenever the election timer expires. Repeats until the shutdown. */
  void watchLeader(Executor thread) {
    long next = clock.millis() + pollMillis;
    tick();
    endGraceIfDue();
    try {
      if (internals.isFollower()) {
        campaignIfDue();
        synchronized (electionTimer) {
          roles.setTimeout(electionTimer.ownTimeoutMillis());
          next = Math.min(next, electionTimer.dueMillis());
        }
      }
    } catch (RuntimeException e) {
      if (!stopped) {
        LOG.warn("failed to start an election", e);
      }
    }
    if (!stopped) {
      timers.runAt(next, () -> thread.execute(() -> watchLeader(thread)));
    }
  }

  /** The timers of this node's role. Takes no lock of JRaft, so a blocked disk cannot delay it. */
  List<NamedTimer> pendingTimers() {
    List<NamedTimer> pending = new ArrayList<>();
    if (internals.isFollower()
        && mayCampaign()
        && options.electionMillis() < Timing.NEVER.toMillis()) {
      synchronized (electionTimer) {
        electionTimer.onPreVoteGranted(grantedAt);
        electionTimer.update(
            clock.millis(), inClusterTime(internals.lastContactMillis()), internals.knowsLeader());
        pending.add(timer(NamedTimer.Kind.ELECTION, electionTimer.dueMillis()));
      }
    }
    timers
        .vote
        .dueNanos()
        .ifPresent(due -> pending.add(new NamedTimer(NamedTimer.Kind.VOTE, "", due)));
    if (node.isLeader(false)) {
      timers
          .heartbeatDueNanos()
          .ifPresent(due -> pending.add(new NamedTimer(NamedTimer.Kind.HEARTBEAT, "", due)));
      stepDownTimer().ifPresent(pending::add);
    }
    return pending;
  }

  /** JRaft checks its majority twice in each election timeout. */
  private Optional<NamedTimer> stepDownTimer() {
    OptionalLong nextCheck = timers.stepDown.dueNanos();
    OptionalLong contact = internals.majorityContactMillis();
    if (nextCheck.isEmpty() || contact.isEmpty()) {
      return Optional.empty();
    }
    long leaseEnd = inClusterTime(contact.getAsLong()) + options.leaseMillis();
    long period = TimeUnit.MILLISECONDS.toNanos(options.electionMillis()) / 2;
    return Optional.of(
        timer(NamedTimer.Kind.STEP_DOWN, leaseEnd).atNextCheck(nextCheck.getAsLong(), period));
  }

  private static NamedTimer timer(NamedTimer.Kind kind, long dueMillis) {
    return new NamedTimer(kind, "", TimeUnit.MILLISECONDS.toNanos(dueMillis));
  }

  /**
   * Converts one of JRaft's time stamps. It rounds up, or JRaft could ignore a timeout as early.
   */
  private long inClusterTime(long realMillis) {
    long nanos = clock.clusterNanosAt(TimeUnit.MILLISECONDS.toNanos(realMillis));
    return LongMath.divide(nanos, TimeUnit.MILLISECONDS.toNanos(1), RoundingMode.CEILING);
  }

  /** Delays this node's own election, so that the other candidate can win. */
  void preVoteGranted() {
    grantedAt = clock.millis();
  }

  private boolean mayCampaign() {
    return elections == ElectionMode.AUTOMATIC && !timersSuspended && internals.isVoter();
  }

  private void campaignIfDue() {
    NodeInternals.View view = internals.view();
    boolean expired;
    synchronized (electionTimer) {
      electionTimer.onTerm(view.term(), clock.millis());
      electionTimer.onPreVoteGranted(grantedAt);
      expired =
          electionTimer.hasExpired(
              clock.millis(),
              inClusterTime(internals.lastContactMillis()),
              !view.leader().isEmpty());
    }
    if (expired && mayCampaign()) {
      if (skipsPreVote) {
        var unused = internals.elect();
      } else {
        internals.electionTimeout();
      }
    }
  }

  void disablePreVote(boolean disabled) {
    skipsPreVote = disabled;
    node.getRaftOptions()
        .setStepDownWhenVoteTimedout(!disabled); // or a candidate would try a pre-vote next
  }

  private void snapshotIfDue(long applied) {
    SnapshotFile newest = files.snapshots().newest();
    long entries = applied - (newest == null ? 0 : newest.index());
    long now = clock.nanos();
    long bytes = files.logStorage().bytesSinceSnapshot();
    long lastBytes = newest == null ? 0 : newest.bytes();
    boolean due = policy.due(entries, bytes, machine.state().namespace().files(), lastBytes);
    if ((due || files.snapshots().isDamaged()) && now - snapshotTriedAt >= SNAPSHOT_PAUSE_NANOS) {
      snapshotTriedAt = now;
      var unused = snapshot();
    }
  }

  /** See {@link RaftJournal#snapshot}. */
  CompletableFuture<Long> snapshot() {
    CompletableFuture<Long> done = new CompletableFuture<>();
    if (!savingSnapshot.compareAndSet(false, true)) {
      done.completeExceptionally(
          new DefiniteFailure(Failure.Code.BAD_REQUEST, "a snapshot is being saved already"));
      return done;
    }
    saveUpTo(machine.state().index(), 1, done);
    return done;
  }

  /**
   * Calls JRaft only if there are new entries to save. Without any, JRaft drops the whole log, and
   * a follower that lacks one entry needs the snapshot. JRaft counts an entry as applied shortly
   * after the client gets its answer, so this method may have to wait. After a start, it waits for
   * the replay of the whole log.
   */
  @RealTime("it waits for the state machine, which never stops")
  private void saveUpTo(long atLeast, long retryMillis, CompletableFuture<Long> done) {
    long applied = node.getLastAppliedLogIndex();
    long saved = files.snapshots().index();
    if (stopped) {
      saved(new Status(RaftError.ESHUTDOWN, "this node is stopping"), done);
    } else if (applied < atLeast) {
      CompletableFuture.delayedExecutor(retryMillis, TimeUnit.MILLISECONDS)
          .execute(() -> saveUpTo(atLeast, Math.min(2 * retryMillis, MAX_RETRY_MILLIS), done));
    } else if (applied <= saved) {
      var unused = files.snapshots().verify().whenComplete((checked, e) -> rewriteIfDamaged(done));
    } else {
      node.snapshot(status -> saved(status, done));
    }
  }

  /** Saves the newest snapshot again, without JRaft, if the state is still that of its index. */
  private void rewriteIfDamaged(CompletableFuture<Long> done) {
    Snapshots snapshots = files.snapshots();
    SnapshotFile newest = snapshots.newest();
    long applied = node.getLastAppliedLogIndex();
    NamespaceStateMachine.State state = machine.state();
    if (newest == null || !snapshots.isDamaged()) {
      saved(Status.OK(), done);
    } else if (Math.max(applied, state.index()) != newest.index()) {
      saveUpTo(Math.max(state.index(), newest.index()), 1, done);
    } else {
      machine.saveAgain(snapshots, newest, state.namespace(), status -> saved(status, done));
    }
  }

  private void saved(Status status, CompletableFuture<Long> done) {
    savingSnapshot.set(false);
    if (status.isOk()) {
      done.complete(files.snapshots().index());
    } else {
      done.completeExceptionally(
          new DefiniteFailure(Failure.Code.INTERNAL, "no snapshot: " + status.getErrorMsg()));
    }
  }

  void snapshotSaved() {
    files.logStorage().snapshotTaken();
  }

  void describe(NodeState.Builder to) {
    NodeInternals.View view = internals.view();
    long applied = node.getLastAppliedLogIndex();
    NamespaceStateMachine.State state = machine.state();
    applied = Math.max(applied, state.index());
    long committed = Math.max(node.getLastCommittedIndex(), applied);
    progress.update(committed, state.index(), state.namespace());
    JournalEvents.describe(to, files.log(), state.namespace())
        .setRole(RoleReporter.role(view, self))
        .setTerm(view.term())
        .setVotedFor(Peers.name(view.voted()))
        .setLeader(Peers.name(view.leader()))
        .setCommitIndex(committed)
        .setAppliedIndex(applied)
        .setSnapshotIndex(files.snapshots().index())
        .addAllVoters(Peers.names(view.configuration().getPeers()))
        .addAllLearners(Peers.names(view.configuration().getLearners()))
        .addAllReplicators(replication.of(internals.replications(), view.term()));
  }

  /** Gives a node a vote. If that fails, a learner stays a learner. */
  void addVoter(PeerId peer, Closure done) {
    if (configuration().getLearners().contains(peer)) {
      internals.promote(
          peer,
          status -> {
            internals.restoreReplicators();
            done.run(status);
          });
    } else {
      node().addPeer(peer, done);
    }
    internals.testCatchUp(peer);
  }

  Configuration configuration() {
    return internals.view().configuration();
  }

  /**
   * Returns the member table after all entries of the log, committed or not.
   *
   * @throws DefiniteFailure if an entry cannot be read
   */
  MemberTable membersInLog() {
    return afterLog(
        Namespace::members, (table, item) -> table.after(item.getOperation(), item.getIndex()));
  }

  /** See {@link sandstore.node.journal.VotingGroup#wholeLog}. */
  VotingGroup.WholeLog wholeLog() {
    long last = internals.lastLogIndex();
    SnapshotFile newest = files.snapshots().newest();
    long lastTerm = Math.max(files.log().term(last), newest == null ? 0 : newest.term());
    Namespace namespace =
        afterLog(
            applied -> applied,
            (before, item) -> before.apply(item.getOperation(), item.getIndex()).next());
    return new VotingGroup.WholeLog(internals.view().term(), last, lastTerm, namespace);
  }

  /** Folds the entries that are not applied yet into a part of the applied state. */
  private <T> T afterLog(Function<Namespace, T> part, BiFunction<T, LogItem, T> step) {
    NamespaceStateMachine.State state = machine.state();
    T result = part.apply(state.namespace());
    for (long index = state.index() + 1; index <= internals.lastLogIndex(); index++) {
      LogEntry entry;
      try {
        entry = log.entry(index);
      } catch (IOException e) {
        throw new DefiniteFailure(
            Failure.Code.INTERNAL, id + " cannot read its log: " + ErrorText.of(e), e);
      }
      if (entry == null && machine.state().index() >= index) {
        return afterLog(part, step); // a snapshot has taken its place
      }
      if (entry != null && entry.getType() == EntryType.ENTRY_TYPE_DATA) {
        result = step.apply(result, RaftLogStorage.item(entry));
      }
    }
    return result;
  }

  /** The highest committed index that the leader knows to be on the peer's disk; 0 if unknown. */
  long durableOn(PeerId peer) {
    long committed = node.getLastCommittedIndex();
    return replication.of(internals.replications(), internals.view().term()).stream()
        .filter(r -> node.isLeader(false) && r.getPeer().equals(Peers.name(peer)))
        .mapToLong(r -> Math.min(r.getMatch(), committed))
        .max()
        .orElse(0);
  }

  /** See {@link sandstore.node.journal.Journal#elect}. */
  String elect() {
    if (!internals.view().configuration().getPeers().contains(self)) {
      return id + " has no vote and cannot lead";
    }
    if (node.isLeader(false)) {
      return "it was the leader when the command arrived";
    }
    roles.forceNext();
    return internals.elect() ? "" : id + " cannot stand for election now";
  }

  /** Waits until JRaft has closed all files. */
  void shutDown() {
    stopped = true;
    try {
      reportCommit();
    } catch (RuntimeException e) {
      LOG.debug("a failed raft node has no commit index", e);
    }
    node.shutdown();
    try {
      node.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
