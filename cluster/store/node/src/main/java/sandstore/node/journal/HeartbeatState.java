package sandstore.node.journal;

import sandstore.proto.HeartbeatRequest;

/**
 * The state that a node of {@code replicated} sends in heartbeats and their replies.
 *
 * @param primary whether it believes that it is the primary of {@code inSyncReplicas.view()}
 * @param inSync whether a primary has confirmed, since this process started, that it is up to date
 * @param inSyncReplicas the newest set that it knows
 * @param lastView the view of its last log entry; 0 for an empty log
 * @param lastIndex the index of that entry
 */
record HeartbeatState(
    boolean primary, boolean inSync, InSyncReplicas inSyncReplicas, long lastView, long lastIndex) {
  static HeartbeatState of(HeartbeatRequest heartbeat) {
    return new HeartbeatState(
        heartbeat.getPrimary(),
        heartbeat.getInSync(),
        InSyncReplicas.of(heartbeat.getStanding()),
        heartbeat.getLastView(),
        heartbeat.getLastIndex());
  }

  void writeTo(HeartbeatRequest.Builder heartbeat) {
    heartbeat
        .setPrimary(primary)
        .setInSync(inSync)
        .setView(inSyncReplicas.view())
        .setStanding(inSyncReplicas.toProto())
        .setLastView(lastView)
        .setLastIndex(lastIndex);
  }

  /** Whether this log is more up to date than the other. */
  boolean isAheadOf(HeartbeatState other) {
    return lastView != other.lastView ? lastView > other.lastView : lastIndex > other.lastIndex;
  }
}
