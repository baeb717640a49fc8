package sandstore.node.repair;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import sandstore.wire.NodeId;

/** Remembers since when each node is away. The caller passes the time. Not thread-safe. */
final class NodeAbsences {
  private final Map<NodeId, Long> sinceNanos = new HashMap<>();

  /**
   * @param alive the members that are alive now; the others are away
   */
  void observe(Collection<NodeId> members, Collection<NodeId> alive, long nowNanos) {
    sinceNanos.keySet().retainAll(members);
    for (NodeId node : members) {
      if (alive.contains(node)) {
        sinceNanos.remove(node);
      } else {
        sinceNanos.putIfAbsent(node, nowNanos);
      }
    }
  }

  /** Whether the node is away, and its grace period is not over. */
  boolean isAwaited(NodeId node, long nowNanos, long graceNanos) {
    Long since = sinceNanos.get(node);
    return since != null && nowNanos - since < graceNanos;
  }

  /** The time until the first grace period ends; 0 if none is running. */
  long graceLeftNanos(long nowNanos, long graceNanos) {
    return sinceNanos.values().stream()
        .mapToLong(since -> graceNanos - (nowNanos - since))
        .filter(left -> left > 0)
        .min()
        .orElse(0);
  }

  void clear() {
    sinceNanos.clear();
  }
}
