package sandstore.node.repair;

import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import sandstore.node.chunk.ChunkStore;
import sandstore.node.journal.Journal;
import sandstore.node.metadata.Namespace;
import sandstore.node.observe.EventReporter;
import sandstore.proto.Event;
import sandstore.proto.OrphansCounted;
import sandstore.proto.ReportRequest;
import sandstore.wire.NodeId;

/**
 * Compares the replicas on this node's disk with the namespace, and reports differences to the
 * leader.
 *
 * <p>After a start, a truncation or a snapshot, the node first asks the leader for its applied
 * index, and waits until it has applied as much. An older namespace would show false differences.
 * Meanwhile it repeats the question, so that the leader knows that a report is missing. Then it
 * compares all chunks once, and later only those that changed. Not thread-safe, except {@link
 * #orphans}.
 */
final class ReplicaReporter {
  /** Differences are reported again after this time, in case the message was lost. */
  private static final long REPEAT_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** After this time without a new chunk, an upload counts as given up. */
  private static final long INACTIVE_NANOS = TimeUnit.SECONDS.toNanos(30);

  private static final int MAX_IDS = 5_000;
  private static final long ANSWER_MILLIS = 2_000;

  private final NodeId self;
  private final Journal journal;
  private final ChunkStore store;
  private final RepairCalls calls;
  private final ReplicaDifferences differences;
  private final EventReporter reporter;
  private ReportRequest sent = ReportRequest.getDefaultInstance();
  private volatile @Nullable NodeId sentTo;
  private long sentNanos;
  private boolean comparesAll;
  private volatile long leaderIndex = -1; // the leader's applied index when this node last asked
  private volatile long orphans = -1;
  private volatile boolean sending;

  ReplicaReporter(
      NodeId self,
      Journal journal,
      ChunkStore store,
      RepairCalls calls,
      ReplicaDifferences differences,
      EventReporter reporter) {
    this.self = self;
    this.journal = journal;
    this.store = store;
    this.calls = calls;
    this.differences = differences;
    this.reporter = reporter;
  }

  /** The number of chunks on this disk that no file needs; -1 if it is not known yet. */
  long orphans() {
    return orphans;
  }

  void tick(long nowNanos) {
    if (differences.takeAllUnknown()) {
      comparesAll = true;
      leaderIndex = -1; // the new primary's log can end before the old index
      sentTo = null;
    }
    NodeId leader = journal.leader();
    if (leaderIndex < 0 || journal.readLocal().appliedIndex() < leaderIndex) {
      send(leader, ReportRequest.newBuilder().setNode(self.name()).setOnlyAsks(true), nowNanos);
      return;
    }
    // Each step reads the namespace again: it must be as new as the differences that it judges.
    if (comparesAll) {
      comparesAll = false;
      compareAll(journal.readLocal().namespace(), nowNanos);
    }
    if (!differences.isEmpty() || orphans != 0) {
      differences.sweep(journal.readLocal().namespace(), nowNanos);
      countOrphans();
    }
    ReportRequest.Builder report = ReportRequest.newBuilder().setNode(self.name());
    differences.addTo(report, MAX_IDS);
    send(leader, report, nowNanos);
  }

  private void compareAll(Namespace namespace, long nowNanos) {
    store.stored().forEach(chunk -> differences.found(chunk, nowNanos));
    namespace.forEachChunk(chunk -> {
      if (chunk.replicas().contains(self) && !store.has(chunk.keyOn(self))) {
        differences.damaged(chunk.keyOn(self));
      }
    });
    store.quarantined().forEach(differences::damaged);
  }

  private void countOrphans() {
    long count = differences.orphans(INACTIVE_NANOS).size();
    if (count != orphans) {
      orphans = count;
      reporter.report(
          Event.newBuilder().setOrphansCounted(OrphansCounted.newBuilder().setChunks(count)));
    }
  }

  /** Sends a report if it is news to the leader, or if its repetition is due. */
  private void send(@Nullable NodeId leader, ReportRequest.Builder builder, long nowNanos) {
    ReportRequest report = builder.build();
    boolean changed = !report.equals(sent) || !Objects.equals(leader, sentTo);
    boolean repeat =
        (report.getOnlyAsks() || report.getFaultyCount() + report.getUnlistedCount() > 0)
            && nowNanos - sentNanos >= REPEAT_NANOS;
    if (leader == null || sending || !(changed || repeat)) {
      return;
    }
    sent = report;
    sentTo = leader;
    sentNanos = nowNanos;
    sending = true;
    var unused =
        calls
            .repair(leader, ANSWER_MILLIS, stub -> stub.report(report))
            .whenComplete((response, problem) -> {
              if (response != null && leaderIndex < 0) {
                leaderIndex = response.getAppliedIndex();
              }
              if (problem != null) {
                sentTo = null; // a later tick sends it again
              } else {
                differences.acknowledged(report);
              }
              sending = false;
            });
  }
}
