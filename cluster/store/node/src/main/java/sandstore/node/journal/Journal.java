package sandstore.node.journal;

import io.grpc.ServerServiceDefinition;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import sandstore.node.metadata.Namespace;
import sandstore.proto.HeartbeatRequest;
import sandstore.proto.LogItem;
import sandstore.proto.NodeState;
import sandstore.proto.Operation;
import sandstore.proto.OperationResult;
import sandstore.wire.NodeId;

/** An ordered, durable log of metadata operations, and the resulting namespace. Thread-safe. */
public interface Journal extends AutoCloseable {
  /**
   * Recovers the state from disk, and joins the cluster.
   *
   * @throws QuarantinedException if that state is damaged, missing, or lacks durable entries
   */
  void start() throws java.io.IOException;

  /** The result of an applied operation. It may be a refusal by the state machine. */
  record Outcome(OperationResult result, long index, long term) {}

  /**
   * Appends an operation. The future completes when the operation is committed and applied on this
   * node. It fails with {@link sandstore.wire.DefiniteFailure} if the operation did not happen, and
   * with {@link sandstore.wire.UnknownOutcome} if it may have happened. Its callbacks must not
   * block: they may run on the thread that applies the log.
   */
  CompletableFuture<Outcome> propose(Operation operation);

  /**
   * Whether {@link #propose}, {@link #readLinearizable} and the RPCs of {@link #services} return
   * without waiting for a disk or a peer.
   */
  default boolean isNonBlocking() {
    return false;
  }

  /**
   * A namespace as of some applied index.
   *
   * @param namespace immutable
   * @param ageMillis since this node last knew itself up to date; 0 for a linearizable read
   */
  record Reading(Namespace namespace, long appliedIndex, long ageMillis, boolean stale) {}

  /**
   * Reads a state with all writes acknowledged before this call. Every failure is definite. The
   * future may complete on a network thread, so its callbacks must not block.
   */
  CompletableFuture<Reading> readLinearizable();

  /** What this node has applied. */
  Reading readLocal();

  /** The leader or primary; null if this node knows of none. */
  @Nullable NodeId leader();

  /** The name of {@link #leader}; empty if this node knows of none. */
  default String leaderName() {
    NodeId leader = leader();
    return leader == null ? "" : leader.name();
  }

  /** Whether this node believes that it leads. */
  boolean leads();

  /**
   * Whether this node leads, and its namespace has all earlier changes. After a restart, a Raft
   * node can win an election while it still applies its log.
   */
  default boolean isCaughtUpLeader() {
    return leads();
  }

  /**
   * Whether a later leader may discard an applied entry that changed the replicas of a chunk. Then
   * an unlisted replica may be listed again, and must stay.
   */
  default boolean mayUndoMoves() {
    return false;
  }

  /** Fills in role, term, vote, log indexes, state hash, voters and replicators. */
  void describe(NodeState.Builder state);

  /** Entries as they are in the log, committed or not; {@code first} 0 asks for the last ones. */
  List<LogItem> entries(long first, int limit);

  /**
   * Makes this node campaign at once.
   *
   * @return empty if it did, else why not
   */
  String elect();

  /**
   * Makes a backup accept writes from a deposed primary ({@code unsafe fencing off}). Raft ignores
   * this, because it checks the term of every message.
   */
  default void disableFencing(boolean disabled) {}

  /** Makes a Raft node raise its term at each election timeout ({@code unsafe prevote off}). */
  default void disablePreVote(boolean disabled) {}

  /**
   * Suspends or resumes the timers that start an election, end it, or make a leader step down. It
   * does not block, and may be called before {@link #start}.
   *
   * <p>The timer for stepping down resumes some seconds later, or at the next call. Each fault
   * configuration makes such a call, so a fault always has its usual effect.
   */
  default void suspendElectionTimers(boolean suspended) {}

  /** Whether a majority agrees on each entry, so that no later leader discards it. */
  default boolean hasConsensus() {
    return group().isPresent();
  }

  /** Empty unless the voters can change. */
  default Optional<VotingGroup> group() {
    return Optional.empty();
  }

  /** Adds to this node's heartbeats what its topology needs. */
  default void addToHeartbeat(HeartbeatRequest.Builder heartbeat) {}

  /** The gRPC services that the journals of this topology call on each other. */
  default List<ServerServiceDefinition> services() {
    return List.of();
  }

  @Override
  void close();
}
