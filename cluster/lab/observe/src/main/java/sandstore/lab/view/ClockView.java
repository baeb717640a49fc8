// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.view;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import sandstore.lab.reply.Style;
import sandstore.proto.ClockChanged;
import sandstore.proto.ClockPicture;
import sandstore.proto.ClockStepped;
import sandstore.proto.HeldFate;
import sandstore.proto.PendingTimer;
import sandstore.proto.RpcReleased;
import sandstore.proto.TimersListed;
import sandstore.wire.NodeId;

/**
 * The cluster's clock, as the events have shown it. Immutable. "Lab time" is the machine's
 * monotonic clock, as in the events; "cluster time" stands still while the clock is stopped.
 *
 * @param changes the latest changes, oldest first
 * @param timers the pending timers, earliest first; empty at normal speed
 * @param sentence what the last step did, or why a breakpoint stopped the clock; empty once it runs
 * @param lastRate the rate at which the clock runs, or ran before it stopped
 */
public record ClockView(
    List<ClockChanged> changes, List<PendingTimer> timers, String sentence, double lastRate) {
  /** A clock that has always run at normal speed. */
  public static final ClockView NORMAL = new ClockView(List.of(), List.of(), "", 1);

  private static final int MAX_CHANGES = 500;
  private static final ClockChanged REAL_TIME = ClockChanged.newBuilder().setRate(1).build();

  /** Whether messages wait. A step to a timer counts as stopped, although time passes. */
  public boolean isStopped() {
    return stops(latest());
  }

  /** Whether the clock runs in slow motion. */
  public boolean isSlow() {
    return !isStopped() && !isNormal();
  }

  /** Whether the clock runs at normal speed. */
  public boolean isNormal() {
    return rate() == 1;
  }

  /** Cluster seconds in one real second; 0 while stopped. */
  public double rate() {
    return isStopped() ? 0 : latest().getRate();
  }

  /** {@code running}, {@code slow} or {@code stopped}. */
  public String state() {
    return isStopped() ? "stopped" : isSlow() ? "slow" : "running";
  }

  /** Whether steps and pictures include the store's own entries and messages. */
  public boolean showsBookkeeping() {
    return latest().getShowsBookkeeping();
  }

  /** The armed breakpoint or condition; empty if there is none. */
  public String until() {
    return Style.sanitize(latest().getUntil());
  }

  /** The breakpoint or condition that has stopped the clock; empty once time passes again. */
  public String reached() {
    return latest().getReached();
  }

  /** What happened at {@link #reached}, as a sentence. */
  public String cause() {
    return Style.sanitize(latest().getCause());
  }

  /** A positive rate as {@code clock run} reads it: {@code 1}, {@code 1/10} or {@code 0.75}. */
  public static String rateText(double rate) {
    long divisor = Math.round(1 / rate);
    return divisor > 1 && Math.abs(divisor * rate - 1) < 1e-6
        ? "1/" + divisor
        : BigDecimal.valueOf(rate).round(new MathContext(3)).stripTrailingZeros().toPlainString();
  }

  /** The cluster time at a lab time. Before the oldest kept change, it assumes normal speed. */
  public long clusterNanos(long labNanos) {
    long ceiling = Long.MAX_VALUE;
    for (int i = changes.size() - 1; i >= 0; i--) {
      ClockChanged change = changes.get(i);
      if (labNanos >= change.getNanos()) {
        long nanos =
            change.getClusterNanos() + (long) ((labNanos - change.getNanos()) * change.getRate());
        return Math.min(
            ceiling, change.hasLimitNanos() ? Math.min(nanos, change.getLimitNanos()) : nanos);
      }
      ceiling = change.getClusterNanos();
    }
    return changes.isEmpty() ? labNanos : ceiling - (changes.get(0).getNanos() - labNanos);
  }

  /** How much cluster time passed between two lab times. */
  public long elapsedNanos(long fromLabNanos, long toLabNanos) {
    return clusterNanos(toLabNanos) - clusterNanos(fromLabNanos);
  }

  /**
   * The cluster time at which the election timer of a follower or candidate fires, if it is listed.
   */
  public OptionalLong electionDueNanos(NodeId node) {
    return timers.stream()
        .filter(timer -> timer.getNode().equals(node.name()))
        .filter(timer -> timer.getKind().equals("ELECTION") || timer.getKind().equals("VOTE"))
        .mapToLong(PendingTimer::getDueNanos)
        .min();
  }

  private ClockChanged latest() {
    return changes.isEmpty() ? REAL_TIME : changes.get(changes.size() - 1);
  }

  private static boolean stops(ClockChanged change) {
    return change.getRate() == 0 || change.hasLimitNanos();
  }

  /** The clock after this change. */
  public ClockView after(ClockChanged change) {
    var next =
        new ArrayList<>(
            changes.subList(Math.max(0, changes.size() - MAX_CHANGES + 1), changes.size()));
    next.add(change);
    return stops(change)
        ? new ClockView(
            List.copyOf(next),
            timers,
            change.getCause().isEmpty() ? sentence : Style.sanitize(change.getCause()),
            lastRate)
        : new ClockView(
            List.copyOf(next), change.getRate() == 1 ? List.of() : timers, "", change.getRate());
  }

  ClockView after(TimersListed listed) {
    return isNormal()
        ? this
        : new ClockView(changes, List.copyOf(listed.getTimersList()), sentence, lastRate);
  }

  ClockView after(ClockStepped step) {
    return isStopped()
        ? new ClockView(changes, timers, Style.sanitize(step.getSentence()), lastRate)
        : this;
  }

  /** After a dropped message, the step before it is no longer the last thing that has happened. */
  ClockView after(RpcReleased release) {
    return release.getFate() == HeldFate.DROPPED
        ? new ClockView(changes, timers, "", lastRate)
        : this;
  }

  ClockPicture toProto() {
    return ClockPicture.newBuilder()
        .addAllChanges(changes)
        .addAllTimers(timers)
        .setSentence(sentence)
        .setLastRate(lastRate)
        .build();
  }

  static ClockView of(ClockPicture picture) {
    return picture.getChangesCount() == 0
        ? NORMAL
        : new ClockView(
            List.copyOf(picture.getChangesList()),
            List.copyOf(picture.getTimersList()),
            Style.sanitize(picture.getSentence()),
            picture.getLastRate());
  }
}
