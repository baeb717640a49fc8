// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.health;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import sandstore.lab.view.ClockView;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.HeldMessagesView.Held;
import sandstore.proto.RpcHeld;
import sandstore.wire.HoldRules;
import sandstore.wire.Link;

/**
 * Names a stopped or slow clock as the reason for a wait. The clock itself is never a problem.
 * Pure.
 */
public final class ClockAdvice {
  /** The two ways out of a stop. */
  public static final String HOW_TO_CONTINUE =
      "\"clock step\" makes one step, and \"clock run\" continues";

  /** The remedy for a problem that only needs time. */
  public static final String RUN = "clock run";

  /** Unless a fault prevents it, the cluster ends these by itself. */
  private static final Set<ProblemKind> NEED_TIME =
      EnumSet.of(
          ProblemKind.NO_LEADER,
          ProblemKind.STALE_LEADER,
          ProblemKind.NODE_BEHIND,
          ProblemKind.DAMAGED_COPIES,
          ProblemKind.UNDER_REPLICATED,
          ProblemKind.SITE_LAG);

  private ClockAdvice() {}

  /** The state of a clock that is stopped or slow, and the commands that change it. */
  public static String reason(ClockView clock) {
    return clock.isStopped()
        ? "the clock is stopped: " + HOW_TO_CONTINUE
        : "the clock runs at "
            + ClockView.rateText(clock.rate())
            + ": \"clock run\" returns to normal speed";
  }

  /** The messages that would still be held if the clock ran at normal speed, oldest first. */
  public static List<Held> heldByRules(ClusterView view) {
    HoldRules rules = HoldRules.of(view.heldMessages().rules());
    return view.heldMessages().held().stream()
        .filter(held -> {
          RpcHeld message = held.message();
          return (view.clock().isNormal() && !message.getForClock())
              || rules.matches(
                  new Link(held.from(), held.to()),
                  message.getKind(),
                  message.getReply(),
                  message.getDetail());
        })
        .toList();
  }

  /**
   * Replaces the advice to wait. A half-added node may belong to a job that waits for the clock.
   */
  static Problem adapt(Problem problem, ClockView clock) {
    boolean needsTime =
        problem.kind() == ProblemKind.HALF_ADDED
            || (NEED_TIME.contains(problem.kind()) && problem.remedy().isEmpty());
    if (clock.isNormal() || !needsTime) {
      return problem;
    }
    return problem.advise(
        clock.isStopped()
            ? "this lasts while the clock is stopped; to continue"
            : "this lasts longer in slow motion; for normal speed",
        List.of(RUN));
  }

  /** Whether a rule holds a request or a reply of a client, so that its command cannot end. */
  public static boolean holdsClient(ClusterView view) {
    // With a stopped clock, such a command becomes a job.
    return !view.clock().isStopped()
        && heldByRules(view).stream().anyMatch(h -> !h.from().isNode() || !h.to().isNode());
  }
}
