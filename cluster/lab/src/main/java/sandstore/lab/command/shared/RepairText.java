package sandstore.lab.command.shared;

import java.time.Duration;
import java.util.Optional;
import java.util.function.ToLongFunction;
import sandstore.lab.CommandContext;
import sandstore.lab.cluster.ClusterSpec;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.lab.view.RepairState;
import sandstore.proto.BeginRequest;
import sandstore.proto.BeginResponse;
import sandstore.proto.UsageResponse;

/** Describes repair, scrub, drain and rebalance, and waits for their end. */
public final class RepairText {
  private static final Duration PROGRESS_INTERVAL = Duration.ofMillis(200);

  private RepairText() {}

  /** Sends a request to the leader, which decides where copies go. */
  public static BeginResponse begin(CommandContext context, BeginRequest.Builder request) {
    var current = context.view().leader();
    NodeView leader =
        current.orElseThrow(
            () -> new UsageException("there is no leader now", "wait leader != ''"));
    return context.cluster().calls().startRepair(leader.id(), request.build());
  }

  /** {@code repair: 40 of 64 chunks, 320 MiB of 512 MiB, 95 MiB/s, 2 s left}. */
  public static String describe(RepairState.Work work) {
    StringBuilder line = new StringBuilder(work.what());
    line.append(": ").append(work.done()).append(" of ").append(work.total()).append(" chunks");
    if (work.bytesTotal() > 0) {
      line.append(", ").append(Quantities.bytes(work.bytesDone()));
      line.append(" of ").append(Quantities.bytes(work.bytesTotal()));
    }
    if (work.bytesPerSecond() > 0) {
      line.append(", ").append(Quantities.bytes(work.bytesPerSecond())).append("/s");
    }
    if (work.secondsLeft() >= 0 && !work.finished()) {
      line.append(", ").append(work.secondsLeft()).append(" s left");
    }
    if (!work.problem().isEmpty() && !work.what().startsWith("scrub")) {
      line.append("; ").append(work.problems()).append(" failed, the last on ");
      line.append(Style.sanitize(work.problem()));
    }
    return line.toString();
  }

  /**
   * Why missing copies are not made now: the grace period of a node that is away, or too few nodes.
   * Empty if nothing prevents it.
   */
  public static Optional<String> obstacle(ClusterView view, ClusterSpec spec, long nowNanos) {
    RepairState state = view.repairState();
    if (state.awaited().isPresent()) {
      return state.awaited().map(a -> gracePeriod(a, nowNanos));
    }
    int replicas = spec.replicas();
    long candidates =
        view.running().stream().filter(n -> !state.draining().contains(n.id())).count();
    boolean idle = state.underWay().stream().noneMatch(w -> w.what().equals("repair"));
    if (!idle || view.underReplicated().orElse(0) == 0 || candidates >= replicas) {
      return Optional.empty();
    }
    String remedy = spec.topology().equals("raft") ? "start one, or: member add" : "start one";
    return Optional.of(
        "repair: %s copies need %s nodes, and %s can take them; %s"
            .formatted(replicas, replicas, candidates, remedy));
  }

  /** What a coded chunk needs, if some chunks are short and no repair runs. */
  public static Optional<String> fragmentObstacle(ClusterView view, UsageResponse usage) {
    boolean waits =
        usage.getCodedChunks() > 0
            && view.underReplicated().orElse(0) > 0
            && view.repairState().underWay().isEmpty();
    return waits
        ? Optional.of("repair: a fragment needs a live node of its own; start one, or: member add")
        : Optional.empty();
  }

  /** {@code repair waits for node3 for 8 s more; without it 12 chunks are copied}. */
  private static String gracePeriod(RepairState.GracePeriod awaited, long nowNanos) {
    return "repair waits for %s for %s s more; without %s %s copied"
        .formatted(
            NodeText.joined(awaited.nodes()),
            awaited.secondsLeft(nowNanos),
            awaited.nodes().size() == 1 ? "it" : "them",
            Quantities.count(awaited.chunks(), "chunk is", "chunks are"));
  }

  /**
   * Shows progress until the work has ended.
   *
   * @param task the first word of its name: {@code scrub}
   * @param left counts what has not ended yet
   */
  public static void follow(CommandContext context, String task, ToLongFunction<ClusterView> left)
      throws InterruptedException {
    while (!context.await(v -> left.applyAsLong(v) == 0, PROGRESS_INTERVAL)) {
      long done = 0;
      long total = 0;
      for (RepairState.Work work : context.view().repairState().underWay()) {
        if (work.what().startsWith(task)) {
          done += work.bytesDone();
          total += work.bytesTotal();
        }
      }
      if (total > 0) {
        context.progress(task, done, total, "bytes", left.applyAsLong(context.view()) + " left");
      }
    }
  }
}
