// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.shared;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import sandstore.lab.health.ProblemKind;
import sandstore.lab.health.ProblemText;
import sandstore.lab.health.Problems;
import sandstore.lab.view.ClusterView;

/** Says what still needs the user after a command that repairs something. Pure. */
public final class RemainingProblems {
  /** These outlast the fault that caused them. Elections and repair need only time. */
  private static final Set<ProblemKind> LASTING =
      EnumSet.of(
          ProblemKind.LOST_METADATA,
          ProblemKind.QUARANTINED,
          ProblemKind.FSYNC_FAILED,
          ProblemKind.HALF_ADDED);

  private RemainingProblems() {}

  /** The problems that neither {@code heal} nor {@code start} ends, with their remedies. */
  public static List<String> lines(ClusterView view) {
    return ProblemText.lines(
        Problems.of(view).stream().filter(problem -> LASTING.contains(problem.kind())).toList());
  }
}
