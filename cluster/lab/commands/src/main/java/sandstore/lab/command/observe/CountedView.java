// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.observe;

import java.time.Duration;
import sandstore.lab.CommandContext;
import sandstore.lab.health.ProblemKind;
import sandstore.lab.health.Problems;
import sandstore.lab.view.ClusterView;

/** Gives the leader a moment to count the chunks, so that a report does not miss their problems. */
final class CountedView {
  /** A leader repeats its count every second. */
  private static final Duration TIMEOUT = Duration.ofMillis(1200);

  private CountedView() {}

  /** The view after {@link #await}. Its counts may still be unknown. */
  static ClusterView of(CommandContext context) throws InterruptedException {
    await(context);
    return context.view();
  }

  /** Waits only if the report would otherwise show nothing worse than a notice. */
  static void await(CommandContext context) throws InterruptedException {
    if (!isConclusive(context.view())) {
      var _ = context.await(CountedView::isConclusive, TIMEOUT);
    }
  }

  private static boolean isConclusive(ClusterView view) {
    return !Problems.awaitsCount(view)
        || !view.clock().isNormal()
        || Problems.of(view).stream()
            .anyMatch(problem -> problem.severity() != ProblemKind.Severity.NOTICE);
  }
}
