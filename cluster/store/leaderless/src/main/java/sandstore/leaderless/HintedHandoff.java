// SPDX-License-Identifier: Apache-2.0
package sandstore.leaderless;

import com.google.common.collect.Streams;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import sandstore.proto.KeyVersions;
import sandstore.proto.ReplicaAnswer;
import sandstore.proto.ReplicaCall;
import sandstore.proto.VersionsStored;
import sandstore.wire.NodeId;

/** Sends hints to their replicas when those answer again, and then deletes them. */
final class HintedHandoff {
  private final KeyReplica local;
  private final Set<NodeId> running = new HashSet<>();

  HintedHandoff(KeyReplica local) {
    this.local = local;
  }

  void tick() {
    local.ring.nodes().forEach(replica -> send(replica, ""));
  }

  /**
   * Each batch continues after the last one, so that a hint which stays cannot starve the others.
   */
  private void send(NodeId replica, String after) {
    if (local.host.settings().getHintsOff()
        || local.host.suspects(replica)
        || running.contains(replica)) {
      return;
    }
    List<KeyVersions> hints =
        ValueLimits.batch(
            Streams.stream(local.keys.hintsFor(replica).tailMap(after).keySet().iterator())
                .filter(key -> !key.equals(after))
                .map(key -> local.keys.loadForBatch(key, replica.name())));
    if (hints.isEmpty()) {
      return;
    }
    running.add(replica);
    ReplicaCall.Builder call = local.newCall(ReplicaCall.Kind.HAND_OFF);
    hints.forEach(hint -> call.addStates(hint.toBuilder().clearHintFor()));
    local.call(replica, call.build(), answer -> delivered(replica, hints, answer));
  }

  /** A hint that has changed meanwhile stays, and so does one whose values the replica fetches. */
  private void delivered(NodeId replica, List<KeyVersions> hints, ReplicaAnswer answer) {
    running.remove(replica);
    Set<String> stored = Set.copyOf(answer.getKeysList());
    for (KeyVersions hint : hints) {
      KeyVersions now = local.keys.summary(hint.getKey(), replica.name());
      if (stored.contains(hint.getKey()) && Siblings.hash(now) == Siblings.hash(hint)) {
        local.keys.remove(now, VersionsStored.Cause.DELIVERED);
      }
    }
    if (!answer.hasFailure()) {
      send(replica, hints.getLast().getKey());
    }
  }
}
