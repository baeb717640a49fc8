package sandstore.node.journal;

import io.grpc.ServerServiceDefinition;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import sandstore.proto.HeartbeatRequest;
import sandstore.proto.LogItem;
import sandstore.proto.NodeState;
import sandstore.proto.Operation;
import sandstore.wire.NodeId;
import sandstore.wire.Withdrawal;

/**
 * Wraps a journal, and lets the user switch off linearizable reads and the deduplication of
 * retries. Thread-safe.
 *
 * <p>Each log entry records whether it is deduplicated. So all replicas apply it in the same way,
 * whatever their fault configuration is.
 */
public final class UnsafeJournal implements Journal {
  private final Journal journal;
  private volatile boolean readsLocally;
  private volatile boolean skipsDedup;
  private volatile @Nullable ReadLease lease;

  public UnsafeJournal(Journal journal) {
    this.journal = journal;
  }

  /** Returns the journal with all checks on. Repair must not delete replicas after a stale read. */
  public Journal safe() {
    return journal;
  }

  /** Sets which checks are off for later calls. */
  public void disableChecks(boolean unsafeReads, boolean unsafeDedup) {
    readsLocally = unsafeReads;
    skipsDedup = unsafeDedup;
  }

  /** Answers later reads from this lease. Null ends that. */
  public void useLease(@Nullable ReadLease newLease) {
    lease = newLease;
  }

  @Override
  public CompletableFuture<Outcome> propose(Operation operation) {
    // A withdrawal must not replace the stored answer, or the client would report a wrong outcome.
    boolean forgetful = skipsDedup && !Withdrawal.isOne(operation);
    return journal.propose(
        operation.getForgetful() == forgetful
            ? operation
            : operation.toBuilder().setForgetful(forgetful).build());
  }

  /** With local reads, returns the local state and does not mark it as stale. */
  @Override
  public CompletableFuture<Reading> readLinearizable() {
    if (!readsLocally) {
      ReadLease held = lease;
      return held == null ? journal.readLinearizable() : held.read(journal);
    }
    Reading local = journal.readLocal();
    return CompletableFuture.completedFuture(
        new Reading(local.namespace(), local.appliedIndex(), 0, false));
  }

  @Override
  public void start() throws IOException {
    journal.start();
  }

  @Override
  public boolean isNonBlocking() {
    return journal.isNonBlocking();
  }

  @Override
  public Reading readLocal() {
    return journal.readLocal();
  }

  @Override
  public @Nullable NodeId leader() {
    return journal.leader();
  }

  @Override
  public boolean leads() {
    return journal.leads();
  }

  @Override
  public boolean isCaughtUpLeader() {
    return journal.isCaughtUpLeader();
  }

  @Override
  public boolean mayUndoMoves() {
    return journal.mayUndoMoves();
  }

  @Override
  public void describe(NodeState.Builder state) {
    journal.describe(state);
  }

  @Override
  public List<LogItem> entries(long first, int limit) {
    return journal.entries(first, limit);
  }

  @Override
  public String elect() {
    return journal.elect();
  }

  @Override
  public void disableFencing(boolean disabled) {
    journal.disableFencing(disabled);
  }

  @Override
  public void suspendElectionTimers(boolean suspended) {
    journal.suspendElectionTimers(suspended);
  }

  @Override
  public void disablePreVote(boolean disabled) {
    journal.disablePreVote(disabled);
  }

  @Override
  public Optional<VotingGroup> group() {
    return journal.group();
  }

  @Override
  public void addToHeartbeat(HeartbeatRequest.Builder heartbeat) {
    journal.addToHeartbeat(heartbeat);
  }

  @Override
  public List<ServerServiceDefinition> services() {
    return journal.services();
  }

  @Override
  public void close() {
    journal.close();
  }

  @Override
  public boolean hasConsensus() {
    return journal.hasConsensus();
  }
}
