package sandstore.node.journal;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import sandstore.node.journal.Journal.Outcome;
import sandstore.node.rule.AckRule;
import sandstore.proto.Failure;
import sandstore.proto.HeartbeatRequest;
import sandstore.proto.NodeState;
import sandstore.proto.Operation;
import sandstore.proto.ReplicateRequest;
import sandstore.proto.ReplicateResponse;
import sandstore.proto.ReplicatorMoved;
import sandstore.wire.NodeId;
import sandstore.wire.UnknownOutcome;
import sandstore.wire.failover.InSyncReplicas;

/**
 * The primary of one view: appends, replicates and acknowledges operations.
 *
 * <p>Each view gets a new instance, so no progress or waiting client of an earlier view carries
 * over. The journal's monitor guards all calls.
 */
final class PrimaryRole {
  private static final int MAX_BATCH = 256;

  private final ReplicaState replica;
  private final JournalEvents events;
  private final Executor executor;
  private final BackupProgress progress;
  private final TreeMap<Long, CompletableFuture<Outcome>> waiting = new TreeMap<>();

  /** The backups that get a request even if they have all entries. */
  private final Set<NodeId> needUpdate = new HashSet<>();

  /** The backups that lack an entry which is damaged in this node's log. */
  private final Set<NodeId> blocked = new HashSet<>();

  /** The end of the log when this view began. */
  private final long inherited;

  /** The last index that all in-sync replicas have. */
  private long commitIndex;

  /**
   * @param executor completes the futures of proposals
   */
  PrimaryRole(ReplicaState replica, JournalEvents events, Executor executor) {
    this.replica = replica;
    this.events = events;
    this.executor = executor;
    this.inherited = replica.log().lastIndex();
    this.progress = new BackupProgress(inherited + 1);
  }

  CompletableFuture<Outcome> propose(Operation operation) throws IOException {
    long index = replica.log().lastIndex() + 1;
    CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    var entry = new RecordLog.Entry(index, replica.view(), operation.toByteArray());
    replica.log().append(List.of(entry));
    waiting.put(index, outcome);
    advance();
    return outcome;
  }

  /** Removes silent backups from the in-sync replicas, and updates backups with an old state. */
  void checkBackups() throws IOException {
    for (NodeId peer : replica.others()) {
      if (!replica.alive(peer)) {
        if (replica.inSyncReplicas().has(peer)) {
          replica.enter(replica.inSyncReplicas().without(peer));
          events.replicatorMoved(replicator(peer));
        }
        continue;
      }
      HeartbeatRequest heartbeat = replica.heartbeatOf(peer);
      if (heartbeat != null
          && (!heartbeat.getInSync()
              || !InSyncReplicas.of(heartbeat.getStanding()).equals(replica.inSyncReplicas()))) {
        needUpdate.add(peer);
      }
    }
  }

  boolean hasWork(NodeId backup) {
    return replica.alive(backup)
        && !blocked.contains(backup)
        && (progress.match(backup) < replica.log().lastIndex() || needUpdate.contains(backup));
  }

  /** The next batch for a backup. Without entries, it only carries the in-sync replicas. */
  ReplicateRequest requestFor(NodeId backup) throws IOException {
    needUpdate.remove(backup);
    long from = progress.next(backup);
    AppliedLog log = replica.log();
    ReplicateRequest.Builder request =
        ReplicateRequest.newBuilder()
            .setPrimary(replica.self().name())
            .setView(replica.view())
            .setStanding(replica.inSyncReplicas().toProto())
            .setNeeded(needed())
            .setLastIndex(log.lastIndex())
            .setPreviousIndex(from - 1)
            .setPreviousView(log.view(from - 1));
    long last = Math.min(log.lastIndex(), from + MAX_BATCH - 1);
    for (long i = from; i <= last; i++) {
      RecordLog.Entry entry = log.read(i);
      ByteString operation = ByteString.copyFrom(entry.payload());
      request.addEntriesBuilder().setIndex(i).setView(entry.term()).setOperation(operation);
    }
    return request.build();
  }

  /**
   * Gives up on a backup whose next entry is damaged here. The primary keeps serving, because its
   * memory may hold the only intact namespace.
   */
  void block(NodeId backup) throws IOException {
    blocked.add(backup);
    if (replica.inSyncReplicas().has(backup)) {
      replica.enter(replica.inSyncReplicas().without(backup));
    }
    events.replicatorMoved(replicator(backup));
  }

  void accepted(NodeId backup, ReplicateRequest request) throws IOException {
    long last = request.getPreviousIndex() + request.getEntriesCount();
    progress.accepted(backup, last);
    if (!replica.inSyncReplicas().has(backup) && replica.alive(backup) && last >= needed()) {
      replica.enter(replica.inSyncReplicas().with(backup));
      needUpdate.add(backup);
    }
    events.replicatorMoved(replicator(backup));
    advance();
  }

  /** The backup's log does not match at the start of the request. */
  void refused(NodeId backup, ReplicateRequest request, ReplicateResponse response) {
    progress.refused(backup, request.getPreviousIndex(), response.getLastIndex());
  }

  /** A log that reaches this index has all acknowledged entries. */
  private long needed() {
    return Math.max(inherited, commitIndex);
  }

  /** Applies and acknowledges the entries that all in-sync replicas have. */
  void advance() throws IOException {
    long[] onBackups =
        replica.inSyncReplicas().inSync().stream()
            .filter(peer -> !peer.equals(replica.self()))
            .mapToLong(progress::match)
            .toArray();
    long upTo = AckRule.acknowledgedUpTo(replica.log().lastIndex(), onBackups);
    if (upTo > needed()) {
      replica.breakpoints().committed(upTo);
    }
    commitIndex = Math.max(commitIndex, upTo);
    replica.log().applyUpTo(upTo, this::acknowledge);
  }

  private void acknowledge(Outcome outcome) {
    CompletableFuture<Outcome> asked = waiting.remove(outcome.index());
    if (asked != null) {
      asked.completeAsync(() -> outcome, executor);
    }
  }

  /** Whether all in-sync replicas have every entry that earlier primaries may have shown. */
  boolean mayAnswerReads() {
    return commitIndex >= inherited;
  }

  /** Fails the waiting proposals with an unknown outcome. */
  void stepDown() {
    String problem = "this node stepped down as primary after it accepted the operation";
    for (CompletableFuture<Outcome> outcome : waiting.values()) {
      outcome.completeExceptionally(new UnknownOutcome(Failure.Code.LEADER_STEPPED_DOWN, problem));
    }
    waiting.clear();
  }

  void describe(NodeState.Builder state) {
    replica.others().forEach(peer -> state.addReplicators(replicator(peer)));
  }

  private ReplicatorMoved replicator(NodeId peer) {
    String state =
        replica.inSyncReplicas().has(peer)
            ? "InSync"
            : blocked.contains(peer) ? "LogDamaged" : "CatchingUp";
    return JournalEvents.replicator(peer.name(), progress.next(peer), progress.match(peer), state);
  }
}
