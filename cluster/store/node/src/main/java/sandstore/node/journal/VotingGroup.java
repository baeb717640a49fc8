package sandstore.node.journal;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import sandstore.node.metadata.MemberTable;
import sandstore.node.metadata.Namespace;
import sandstore.proto.ConfigureRequest;
import sandstore.proto.HeartbeatRequest;
import sandstore.proto.VouchRequest;
import sandstore.proto.VouchResponse;
import sandstore.wire.NodeId;

/**
 * The voters and learners of a journal. A peer is written {@code node2:1}: the node's name and its
 * generation. Thread-safe.
 */
public interface VotingGroup {
  /** The newest configuration on this node, committed or not. */
  record Votes(List<String> voters, List<String> learners) {}

  Votes votes();

  /** The members after the applied entries; none in quarantine. It takes no lock. */
  MemberTable members();

  /**
   * Changes the configuration by one peer. The future completes when the change is committed, or at
   * once if there is nothing to change. It fails with {@link sandstore.wire.DefiniteFailure} if the
   * change did not happen (also if the peer did not catch up), and with {@link
   * sandstore.wire.UnknownOutcome} if it may have happened.
   */
  CompletableFuture<Void> configure(ConfigureRequest.Step step, NodeId node, long generation);

  /**
   * Starts a leadership transfer, and returns. The peer takes over once it has all entries.
   *
   * @throws sandstore.wire.DefiniteFailure {@code NOT_LEADER} if this node cannot do it now, such
   *     as a leader whose configuration is not committed yet; {@code BAD_REQUEST} if the peer
   *     cannot lead
   */
  void transfer(NodeId to);

  /** Saves a snapshot, and returns its index once it is durable. Every failure is definite. */
  CompletableFuture<Long> snapshot();

  /**
   * Checks a peer's state against this node's log, including uncommitted entries, and against its
   * earlier starts. It also compares the two histories. Blocks.
   */
  VouchResponse vouch(VouchRequest request);

  /** Records the start of the peer that sent this heartbeat. It does not block. */
  void heard(HeartbeatRequest heartbeat);

  /**
   * Reports that a peer has found this node's state out of date. The node halts soon after, unless
   * that peer has another history.
   */
  void refusedBy(NodeId peer, String objection);

  /** Switches the comparison of histories and starts off or on. Call it before the start, too. */
  void disableHistoryCheck(boolean disabled);

  /** A node's term, the end of its log, and the namespace after all entries, committed or not. */
  record WholeLog(long term, long lastIndex, long lastTerm, Namespace namespace) {}

  /** What a forced recovery from this node would keep. It changes nothing, and needs no leader. */
  WholeLog wholeLog();
}
