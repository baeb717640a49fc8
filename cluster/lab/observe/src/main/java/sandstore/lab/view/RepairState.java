package sandstore.lab.view;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;
import sandstore.proto.ChunkRisks;
import sandstore.proto.CopyCounts;
import sandstore.proto.RepairBlocked;
import sandstore.proto.ReplicationCounted;
import sandstore.proto.Tolerance;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.FaultTolerance;

/**
 * The background work that keeps enough intact copies of each chunk. Immutable.
 *
 * @param works running and finished tasks by name: {@code repair}, {@code rebalance}, {@code drain
 *     node2}, {@code scrub node3}
 * @param orphans for each node, the number of chunks on its disk that no file refers to
 * @param draining nodes whose chunks must move away
 * @param drained draining nodes that nothing depends on any more
 * @param drainingIndex the log index at which {@code draining} was valid
 * @param awaited absent nodes that repair still waits for
 * @param health from the leader's last count; unknown after a fault, until it counts again
 */
public record RepairState(
    TreePMap<String, Work> works,
    TreePMap<NodeId, Long> orphans,
    TreePSet<NodeId> draining,
    TreePSet<NodeId> drained,
    long drainingIndex,
    Optional<GracePeriod> awaited,
    ChunkHealth health) {
  public static final RepairState NONE =
      new RepairState(
          TreePMap.empty(),
          TreePMap.empty(),
          TreePSet.empty(),
          TreePSet.empty(),
          0,
          Optional.empty(),
          ChunkHealth.UNKNOWN);

  /**
   * How safe the chunks are.
   *
   * @param tolerance what every chunk survives; empty if that is unknown, or there are no chunks
   * @param blocked the chunks that the leader cannot repair
   * @param risks the chunks that are in danger, and the nodes that they depend on
   * @param copies the cluster's numbers of copies; 0 until a leader reports them
   * @param recent the current leader's last count since the last fault; unlike the other fields, it
   *     outlasts writes and repairs
   */
  public record ChunkHealth(
      Optional<FaultTolerance> tolerance,
      RepairBlocked blocked,
      ChunkRisks risks,
      CopyCounts copies,
      Optional<ReplicationCounted> recent) {
    static final ChunkHealth UNKNOWN =
        of(
            null,
            RepairBlocked.getDefaultInstance(),
            ChunkRisks.getDefaultInstance(),
            CopyCounts.getDefaultInstance());

    static ChunkHealth of(
        @Nullable Tolerance tolerance, RepairBlocked blocked, ChunkRisks risks, CopyCounts copies) {
      return new ChunkHealth(
          Optional.ofNullable(tolerance).map(t -> new FaultTolerance(t.getNodes(), t.getZones())),
          blocked,
          risks,
          copies,
          Optional.empty());
    }

    ChunkHealth with(CopyCounts now) {
      return new ChunkHealth(tolerance, blocked, risks, now, recent);
    }

    ChunkHealth withRecent(Optional<ReplicationCounted> count) {
      return new ChunkHealth(tolerance, blocked, risks, copies, count);
    }
  }

  /** The kinds of background tasks that nodes report. */
  public enum WorkKind {
    REPAIR,
    REBALANCE,
    DRAIN,
    SCRUB
  }

  /**
   * The progress of one task.
   *
   * @param by the node that runs it
   * @param done finished chunks
   * @param problems damaged copies that a scrub found, or copy attempts that failed
   * @param problem why the last copy attempt failed; empty if none failed
   * @param ended how many tasks of this name have ended since {@code up}
   */
  public record Work(
      NodeId by,
      String what,
      long done,
      long total,
      long bytesDone,
      long bytesTotal,
      long bytesPerSecond,
      boolean finished,
      long problems,
      String problem,
      long ended) {
    static Work of(NodeId by, String name, sandstore.proto.Work work, long ended) {
      return new Work(
          by,
          name,
          work.getDone(),
          work.getTotal(),
          work.getBytesDone(),
          work.getBytesTotal(),
          work.getBytesPerSecond(),
          work.getFinished(),
          work.getProblems(),
          work.getProblem(),
          ended);
    }

    /** Nodes name a task by its kind, and for a drain also by its node: {@code drain node2}. */
    public boolean is(WorkKind kind) {
      return what.split(" ", 2)[0].equalsIgnoreCase(kind.name());
    }

    /** An estimate from the current rate; -1 if there is no rate yet. */
    public long secondsLeft() {
      return bytesPerSecond <= 0 ? -1 : (bytesTotal - bytesDone) / bytesPerSecond;
    }
  }

  /**
   * Absent nodes that may still return in their grace period.
   *
   * @param by the leader that waits
   * @param chunks how many chunks it must re-replicate if they stay away
   * @param untilNanos the end of the first grace period, in cluster time
   */
  public record GracePeriod(NodeId by, List<NodeId> nodes, long chunks, long untilNanos) {
    /** Rounded up; 0 when the time is over. */
    public long secondsLeft(long nowNanos) {
      long second = TimeUnit.SECONDS.toNanos(1);
      return Math.max(0, (untilNanos - nowNanos + second - 1) / second);
    }
  }

  /** How often work of this name has ended. */
  public long ended(String what) {
    Work work = works.get(what);
    return work == null ? 0 : work.ended();
  }

  /** The tasks that have not finished. */
  public List<Work> underWay() {
    return works.values().stream().filter(w -> !w.finished()).toList();
  }

  RepairState with(String name, NodeId by, sandstore.proto.Work report) {
    Work work = Work.of(by, name, report, ended(name) + (report.getFinished() ? 1 : 0));
    return withWorks(works.plus(name, work));
  }

  /** Removes unfinished tasks whose end no node will report. */
  RepairState without(Predicate<Work> abandoned) {
    List<String> names = new ArrayList<>();
    for (Work work : works.values()) { // this runs for each event
      if (!work.finished() && abandoned.test(work)) {
        names.add(work.what());
      }
    }
    return names.isEmpty() ? this : withWorks(works.minusAll(names));
  }

  private RepairState withWorks(TreePMap<String, Work> next) {
    return new RepairState(next, orphans, draining, drained, drainingIndex, awaited, health);
  }

  RepairState withOrphans(NodeId on, long chunks) {
    return new RepairState(
        works, orphans.plus(on, chunks), draining, drained, drainingIndex, awaited, health);
  }

  /** Makes the number unknown, until the node counts again. */
  RepairState withoutOrphans(NodeId on) {
    return new RepairState(
        works, orphans.minus(on), draining, drained, drainingIndex, awaited, health);
  }

  /** Forgets a node that left the cluster. */
  RepairState without(NodeId node) {
    return new RepairState(
        works,
        orphans.minus(node),
        draining.minus(node),
        drained.minus(node),
        drainingIndex,
        awaited,
        health);
  }

  /** Sets the draining nodes as of a log index, unless a later index is already known. */
  RepairState withDraining(Collection<NodeId> nodes, long index) {
    if (index < drainingIndex) {
      return this;
    }
    TreePSet<NodeId> still = drained.minusAll(drained.minusAll(nodes));
    return new RepairState(works, orphans, TreePSet.from(nodes), still, index, awaited, health);
  }

  /** Accepts reports about draining from this index on, because later entries were undone. */
  RepairState rewoundTo(long index) {
    return new RepairState(
        works, orphans, draining, drained, Math.min(index, drainingIndex), awaited, health);
  }

  /** Chunks need these nodes again. */
  RepairState withoutDrained(Predicate<NodeId> needed) {
    TreePSet<NodeId> still = drained.minusAll(drained.stream().filter(needed).toList());
    return new RepairState(works, orphans, draining, still, drainingIndex, awaited, health);
  }

  RepairState withDrained(NodeId node) {
    return new RepairState(
        works, orphans, draining, drained.plus(node), drainingIndex, awaited, health);
  }

  RepairState withHealth(ChunkHealth now) {
    return new RepairState(works, orphans, draining, drained, drainingIndex, awaited, now);
  }

  RepairState withAwaited(Optional<GracePeriod> now) {
    return new RepairState(works, orphans, draining, drained, drainingIndex, now, health);
  }
}
