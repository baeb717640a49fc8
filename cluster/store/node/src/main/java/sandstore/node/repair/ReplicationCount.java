package sandstore.node.repair;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import sandstore.node.journal.Journal;
import sandstore.node.metadata.HealthQueries;
import sandstore.node.metadata.Namespace;
import sandstore.node.metadata.SiteQueries;
import sandstore.node.observe.EventReporter;
import sandstore.node.placement.ClusterCopies;
import sandstore.proto.CopyCounts;
import sandstore.proto.Event;
import sandstore.proto.RepairBlocked;
import sandstore.proto.ReplicationCounted;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.FaultTolerance;

/**
 * Reports how many chunks have too few replicas, as the leader sees it: after each change, and at
 * least once a second. What repair cannot do also gets an event of its own. Not thread-safe.
 */
final class ReplicationCount {
  private static final long REPEAT_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final List<Long> NOT_BLOCKED = List.of(0L, 0L, 0L);

  /** Files, folders and chunks together. */
  private static final long LARGE_STORE = 2000;

  /** In a large store, the search for paths uses at most this part of the time: one in 20. */
  private static final long SEARCH_SHARE = 20;

  private final EventReporter reporter;
  private final LongSupplier nanoTime;
  private final LongSupplier clock;
  private final ClusterCopies copies;

  private @Nullable ReplicationCounted last;
  private @Nullable ReplicationCounted paths;
  private long nextSearchNanos;
  private long reportedNanos;
  private List<Long> blockedCounts = NOT_BLOCKED;
  private List<Long> announcedCounts = NOT_BLOCKED;
  private long blockedSinceNanos;

  ReplicationCount(
      EventReporter reporter, LongSupplier clock, LongSupplier nanoTime, ClusterCopies copies) {
    this.nanoTime = nanoTime;
    this.copies = copies;
    this.clock = clock;
    this.reporter = reporter;
  }

  /**
   * @param allReported false while nodes may know damage that the leader does not; the count then
   *     promises nothing
   */
  void tick(
      Journal.Reading now,
      NodeAvailability cluster,
      ReportedReplicas reported,
      FailedCopies failed,
      boolean allReported,
      long nowNanos) {
    ReplicaHealth health = new ReplicaHealth(now.namespace(), reported, cluster);
    var alive = cluster.nodes().keySet().stream().filter(cluster::serves);
    ReplicationCounted.Builder count =
        ReplicationCounted.newBuilder()
            .setAppliedIndex(now.appliedIndex())
            .setFiles(now.namespace().files())
            .setChunks(now.namespace().chunks())
            .setAwaitsReports(!allReported)
            .setUnderReplicated(health.underReplicated())
            .setBlocked(failed.describe(health.blocked()))
            .setRisks(health.risks())
            .addAllDraining(NodeId.names(now.namespace().draining()))
            .setCopies(
                CopyCounts.newBuilder().setWanted(copies.wanted()).setMinimum(copies.minimum()))
            .addAllBelievedAlive(alive.map(NodeId::name).toList());
    FaultTolerance tolerance = failed.hasUnreadable() ? FaultTolerance.LOST : health.tolerance();
    if (allReported && !tolerance.equals(FaultTolerance.NOTHING_TO_LOSE)) {
      count.getToleranceBuilder().setNodes(tolerance.nodes()).setZones(tolerance.zones());
    }
    if (!cluster.sites().isEmpty()) {
      count.setLag(
          new SiteQueries(now.namespace(), cluster.sites(), reported.faultyReplicas())
              .lag(clock.getAsLong()));
    }
    ReplicationCounted counted = count.mergeFrom(paths(now.namespace(), health, reported)).build();
    announce(counted.getBlocked(), nowNanos);
    if (!counted.equals(last) || nowNanos - reportedNanos >= REPEAT_NANOS) {
      last = counted;
      reportedNanos = nowNanos;
      reporter.report(Event.newBuilder().setReplicationCounted(counted));
    }
  }

  /** The fields of a count that name folders and files. Their cost grows with the store. */
  private ReplicationCounted paths(
      Namespace namespace, ReplicaHealth health, ReportedReplicas reported) {
    long began = nanoTime.getAsLong();
    boolean large = namespace.files() + namespace.folders() + namespace.chunks() > LARGE_STORE;
    if (large && paths != null && began - nextSearchNanos < 0) {
      return paths;
    }
    HealthQueries queries = new HealthQueries(namespace);
    ReplicationCounted.Builder found = ReplicationCounted.newBuilder();
    found.getCopiesBuilder().addAllFolders(queries.folderNeeds());
    if (health.blocked().getNoSource() > 0) {
      found.setUnreadable(
          queries.unreadableFiles(chunk ->
              health.isReadable(chunk.list(), reported.of(chunk.name().toKey()).faulty())));
    }
    nextSearchNanos = began + SEARCH_SHARE * (nanoTime.getAsLong() - began);
    paths = found.build();
    return paths;
  }

  /** Reports new numbers when they have stayed the same for a second. */
  private void announce(RepairBlocked blocked, long nowNanos) {
    List<Long> counts = List.of(blocked.getNoSource(), blocked.getNoTarget(), blocked.getFailing());
    if (!counts.equals(blockedCounts)) {
      blockedCounts = counts;
      blockedSinceNanos = nowNanos;
    } else if (!counts.equals(announcedCounts) && nowNanos - blockedSinceNanos >= REPEAT_NANOS) {
      announcedCounts = counts;
      reporter.report(Event.newBuilder().setRepairBlocked(blocked));
    }
  }

  void clear() {
    blockedCounts = NOT_BLOCKED;
    announcedCounts = NOT_BLOCKED;
    last = null;
    paths = null;
  }
}
