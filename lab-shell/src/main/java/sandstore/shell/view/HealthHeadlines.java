// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import sandstore.lab.event.EventMemory;
import sandstore.lab.eventtext.PartSentences;
import sandstore.lab.health.LostWrites;
import sandstore.lab.health.Problem;
import sandstore.lab.health.ProblemKind;
import sandstore.lab.health.Problems;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;

/**
 * Chooses the headlines of {@link Problems} for the top of a picture.
 *
 * @param problems worst first
 */
public record HealthHeadlines(List<Problem> problems) {
  private static final EventMemory<LostWrites> LOST_WRITES =
      new EventMemory<>(LostWrites::new, LostWrites::add);

  /**
   * A status bar has its own fields for the leaders, the quorum, the invariants and the injected
   * faults.
   */
  private static final Set<ProblemKind> IN_OTHER_FIELDS =
      EnumSet.of(
          ProblemKind.BROKEN_INVARIANT,
          ProblemKind.NO_MAJORITY,
          ProblemKind.STALE_LEADER,
          ProblemKind.UNSAFE_SETTING,
          ProblemKind.CUT_LINKS,
          ProblemKind.NODE_DOWN,
          ProblemKind.QUARANTINED,
          ProblemKind.HELD_MESSAGES,
          ProblemKind.BAD_LINKS,
          ProblemKind.INJECTED_FAULT);

  /** The problems at a moment. */
  public static HealthHeadlines at(Moment moment) {
    return new HealthHeadlines(Problems.of(moment.view(), lossAt(moment)));
  }

  /** The {@link LostWrites#headline} at a moment. */
  static Optional<String> lossAt(Moment moment) {
    return LOST_WRITES.read(moment, writes -> writes.headline(moment.nowNanos()));
  }

  /** {@link LostWrites#includes} at a moment. */
  public static boolean isLostAt(Moment moment, long order) {
    return LOST_WRITES.read(moment, writes -> writes.includes(order));
  }

  /** Whether the problem loses data, or makes reads or writes fail. */
  public static boolean isHarmful(Problem problem) {
    return problem.severity().compareTo(ProblemKind.Severity.UNAVAILABLE) <= 0;
  }

  /** Whether some problem is harmful. */
  public boolean hasHarm() {
    return problems.stream().anyMatch(HealthHeadlines::isHarmful);
  }

  /**
   * For a status bar: the harm, then the faults, then the other problems, then a learner's parts.
   * Empty for a healthy cluster without parts.
   */
  public List<String> alerts(ClusterView view) {
    List<String> harm = new ArrayList<>();
    List<String> lesser = new ArrayList<>();
    for (Problem problem : problems) {
      boolean shown =
          IN_OTHER_FIELDS.contains(problem.kind())
              || (problem.kind() == ProblemKind.NO_LEADER && view.leader().isEmpty())
              || (problem.kind() == ProblemKind.DISK_FAULT
                  && problem.nodes().stream()
                      .noneMatch(node -> view.hasNode(node, NodeView::diskFull)));
      if (!shown && problem.severity() != ProblemKind.Severity.NOTICE) {
        (isHarmful(problem) ? harm : lesser).add(problem.headline());
      }
    }
    return Stream.of(
            harm, List.of(FaultSummary.of(view)), lesser, PartSentences.inUse(view.admin()))
        .flatMap(List::stream)
        .filter(text -> !text.isEmpty())
        .toList();
  }
}
