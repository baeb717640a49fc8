package sandstore.node.repair;

import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import sandstore.node.journal.Journal;
import sandstore.node.observe.EventReporter;
import sandstore.proto.Event;
import sandstore.proto.ReplicationCounted;
import sandstore.wire.NodeId;

/**
 * Reports how many chunks have too few replicas, as the leader sees it: after each change, and at
 * least once a second. Not thread-safe.
 */
final class ReplicationCount {
  private static final long REPEAT_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final EventReporter reporter;
  private final int replicas;
  private @Nullable ReplicationCounted last;
  private long reportedNanos;

  ReplicationCount(EventReporter reporter, int replicas) {
    this.reporter = reporter;
    this.replicas = replicas;
  }

  void tick(Journal.Reading now, List<NodeId> alive, ReportedReplicas reported, long nowNanos) {
    long count =
        ChunkSurvey.underReplicated(now.namespace(), reported, Set.copyOf(alive), replicas);
    ReplicationCounted counted =
        ReplicationCounted.newBuilder()
            .setAppliedIndex(now.appliedIndex())
            .setFiles(now.namespace().files())
            .setChunks(now.namespace().chunks())
            .setUnderReplicated(count)
            .addAllBelievedAlive(alive.stream().map(NodeId::name).toList())
            .build();
    if (!counted.equals(last) || nowNanos - reportedNanos >= REPEAT_NANOS) {
      last = counted;
      reportedNanos = nowNanos;
      reporter.report(Event.newBuilder().setReplicationCounted(counted));
    }
  }

  void clear() {
    last = null;
  }
}
