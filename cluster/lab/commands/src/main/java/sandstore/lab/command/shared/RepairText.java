package sandstore.lab.command.shared;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import sandstore.lab.CommandContext;
import sandstore.lab.health.ProblemText;
import sandstore.lab.health.Problems;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.lab.view.RepairState;
import sandstore.proto.BeginRequest;
import sandstore.proto.BeginResponse;
import sandstore.proto.Failure;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.clock.ClusterClock;
import sandstore.wire.text.English;

/** Describes repair, scrub, drain and rebalance, and waits for their end. */
public final class RepairText {
  private static final Duration PROGRESS_INTERVAL = Duration.ofMillis(200);

  private static final Duration LEADER_WAIT = Duration.ofSeconds(10);

  private RepairText() {}

  /**
   * Sends a request to the leader, which decides where copies go. During an election, it waits up
   * to 10 s for the next leader.
   */
  public static BeginResponse begin(CommandContext context, BeginRequest.Builder request)
      throws InterruptedException {
    ClusterClock clock = context.clock();
    long deadline = clock.after(LEADER_WAIT.toNanos());
    while (true) {
      boolean last = clock.nanos() > deadline;
      NodeView leader = context.view().leader().orElse(null);
      try {
        if (leader != null) {
          return context.calls().startRepair(leader.id(), request.build());
        }
        if (last) {
          throw new UsageException("there is no leader now", "wait leader != ''");
        }
      } catch (DefiniteFailure e) {
        if (last || (e.code() != Failure.Code.NO_LEADER && e.code() != Failure.Code.NOT_LEADER)) {
          throw e;
        }
      }
      TimeUnit.MILLISECONDS.sleep(PROGRESS_INTERVAL.toMillis());
    }
  }

  /** {@code repair: 40 of 64 chunks, 320 MiB of 512 MiB, 95 MiB/s, 2 s left}. */
  public static String describe(RepairState.Work work) {
    StringBuilder line = new StringBuilder(work.what());
    line.append(": ").append(work.done()).append(" of ").append(work.total()).append(" chunks");
    if (work.bytesTotal() > 0) {
      line.append(", ").append(ByteSizes.of(work.bytesDone()));
      line.append(" of ").append(ByteSizes.of(work.bytesTotal()));
    }
    if (work.bytesPerSecond() > 0) {
      line.append(", ").append(ByteSizes.of(work.bytesPerSecond())).append("/s");
    }
    if (work.secondsLeft() >= 0 && !work.finished()) {
      line.append(", ").append(work.secondsLeft()).append(" s left");
    }
    if (!work.problem().isEmpty() && !work.is(RepairState.WorkKind.SCRUB)) {
      line.append("; ").append(work.problems()).append(" failed, the last on ");
      line.append(Style.sanitize(work.problem()));
    }
    return line.toString();
  }

  /** Which chunks lack copies, and why repair does not make them now; no line if all is well. */
  public static List<String> obstacles(ClusterView view, long nowNanos) {
    List<String> lines = new ArrayList<>();
    gracePeriod(view, nowNanos).ifPresent(lines::add);
    lines.addAll(ProblemText.lines(Problems.ofChunks(view)));
    return lines;
  }

  /** Says for which absent nodes repair still waits; empty if there are none. */
  public static Optional<String> gracePeriod(ClusterView view, long nowNanos) {
    return view.repairState().awaited().map(awaited -> gracePeriod(awaited, nowNanos));
  }

  /** {@code repair waits for node3 for 8 s more; then it copies 12 chunks}. */
  private static String gracePeriod(RepairState.GracePeriod awaited, long nowNanos) {
    return "repair waits for %s for %s s more; then it copies %s"
        .formatted(
            NodeText.joined(awaited.nodes()),
            awaited.secondsLeft(nowNanos),
            English.count(awaited.chunks(), "chunk"));
  }

  /**
   * Shows progress until the work has ended.
   *
   * @param left counts what has not ended yet
   */
  public static void follow(
      CommandContext context, RepairState.WorkKind kind, ToLongFunction<ClusterView> left)
      throws InterruptedException {
    while (!context.await(v -> left.applyAsLong(v) == 0, PROGRESS_INTERVAL)) {
      long done = 0;
      long total = 0;
      for (RepairState.Work work : context.view().repairState().underWay()) {
        if (work.is(kind)) {
          done += work.bytesDone();
          total += work.bytesTotal();
        }
      }
      if (total > 0) {
        context.progress(
            kind.name().toLowerCase(Locale.ROOT),
            done,
            total,
            "bytes",
            left.applyAsLong(context.view()) + " left");
      }
    }
  }
}
