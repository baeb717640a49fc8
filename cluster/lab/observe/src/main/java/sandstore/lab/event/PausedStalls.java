package sandstore.lab.event;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import sandstore.proto.Event;

/**
 * Marks the stalls that the command {@code pause} caused. A node cannot see SIGSTOP. Not
 * thread-safe.
 */
final class PausedStalls {
  private static final long PAUSED = Long.MAX_VALUE;

  /** When each node was last resumed, on the monotonic clock of the machine. */
  private final Map<String, Long> resumed = new HashMap<>();

  /** Takes all events in order. Returns the event, marked if it is such a stall. */
  Event mark(Event event) {
    switch (event.getKindCase()) {
      case NODE_PAUSED -> resumed.put(event.getNodePaused().getNode(), PAUSED);
      case NODE_RESUMED -> resumed.put(event.getNodeResumed().getNode(), event.getNanos());
      case NODE_SPAWNED -> resumed.remove(event.getNodeSpawned().getNode());
      case NODE_STALLED -> {
        long began =
            event.getNanos() - TimeUnit.MILLISECONDS.toNanos(event.getNodeStalled().getMillis());
        if (began <= resumed.getOrDefault(event.getNode(), Long.MIN_VALUE)) {
          return event.toBuilder()
              .setNodeStalled(event.getNodeStalled().toBuilder().setPaused(true))
              .build();
        }
      }
      default -> {}
    }
    return event;
  }
}
