package sandstore.node.repair;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import sandstore.node.metadata.Namespace;
import sandstore.node.observe.EventReporter;
import sandstore.proto.Event;
import sandstore.wire.NodeId;
import sandstore.wire.clock.NamedTimer;

/**
 * Reports the absent nodes whose chunks will be copied after the grace period. Reports each change,
 * and repeats it every few seconds. Not thread-safe.
 */
final class GracePeriodReporter {
  private static final long REPEAT_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final EventReporter reporter;
  private List<NodeId> reportedNodes = List.of();
  private long reportedChunks;
  private long reportedNanos;
  private volatile @Nullable NamedTimer timer;

  GracePeriodReporter(EventReporter reporter) {
    this.reporter = reporter;
  }

  /**
   * @param leftNanos until the first grace period ends
   */
  void tick(Namespace namespace, NodeAvailability now, long leftNanos, long nowNanos) {
    long chunks = ChunkSurvey.shortWithoutAwayNodes(namespace, now);
    List<NodeId> nodes = chunks == 0 ? List.of() : now.away();
    timer =
        nodes.isEmpty()
            ? null
            : new NamedTimer(NamedTimer.Kind.REPAIR_GRACE, "", nowNanos + leftNanos);
    boolean same = nodes.equals(reportedNodes) && chunks == reportedChunks;
    if (same && (nodes.isEmpty() || nowNanos - reportedNanos < REPEAT_NANOS)) {
      return;
    }
    reportedNodes = nodes;
    reportedChunks = chunks;
    reportedNanos = nowNanos;
    Event.Builder event = Event.newBuilder();
    event
        .getRepairAwaitsBuilder()
        .addAllNodes(nodes.stream().map(NodeId::name).toList())
        .setChunks(chunks)
        .setMillis(nodes.isEmpty() ? 0 : TimeUnit.NANOSECONDS.toMillis(leftNanos));
    reporter.report(event);
  }

  /** The end of the first grace period; null if no chunk waits for one. Any thread may ask. */
  @Nullable NamedTimer timer() {
    return timer;
  }

  /** Forgets what was reported, because another node leads now. */
  void clear() {
    timer = null;
    reportedNodes = List.of();
    reportedChunks = 0;
  }
}
