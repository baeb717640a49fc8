package sandstore.wire.failover;

import java.util.Comparator;
import sandstore.proto.HeartbeatRequest;
import sandstore.wire.NodeId;

/**
 * The state that a node of {@code replicated} sends in heartbeats and their replies.
 *
 * @param primary whether it believes that it is the primary of {@code inSyncReplicas.view()}
 * @param inSync whether a primary has confirmed, since this process started, that it is up to date
 * @param inSyncReplicas the newest set that it knows
 * @param lastView the view of its last log entry; 0 for an empty log
 * @param lastIndex the index of that entry
 */
public record HeartbeatState(
    NodeId id,
    boolean primary,
    boolean inSync,
    InSyncReplicas inSyncReplicas,
    long lastView,
    long lastIndex) {
  /** Sorts the most up-to-date log last. */
  static final Comparator<HeartbeatState> BY_LOG =
      Comparator.comparingLong(HeartbeatState::lastView)
          .thenComparingLong(HeartbeatState::lastIndex);

  /** Reads the state of the sender. */
  public static HeartbeatState of(HeartbeatRequest heartbeat) {
    return new HeartbeatState(
        new NodeId(heartbeat.getNode()),
        heartbeat.getPrimary(),
        heartbeat.getInSync(),
        InSyncReplicas.of(heartbeat.getStanding()),
        heartbeat.getLastView(),
        heartbeat.getLastIndex());
  }

  /** The inverse of {@link #of}. */
  public void writeTo(HeartbeatRequest.Builder heartbeat) {
    heartbeat
        .setNode(id.name())
        .setPrimary(primary)
        .setInSync(inSync)
        .setView(inSyncReplicas.view())
        .setStanding(inSyncReplicas.toProto())
        .setLastView(lastView)
        .setLastIndex(lastIndex);
  }

  /** The node's view; 0 if its disk is empty. */
  public long view() {
    return inSyncReplicas.view();
  }
}
