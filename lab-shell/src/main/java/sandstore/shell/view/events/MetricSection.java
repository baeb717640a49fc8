// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.events;

import java.util.List;
import sandstore.lab.event.LabEvent;
import sandstore.lab.view.ClusterView;
import sandstore.shell.view.PageSection;
import sandstore.shell.view.PageState;

/** The rates and times of the last minute, for the web page. */
public final class MetricSection implements PageSection {
  private static final int SECONDS = 60;
  private static final long NANOS = 1_000_000_000;

  private final PerSecondCounts counts = new PerSecondCounts();

  @Override
  public void add(PageState state, LabEvent event, boolean listed) {
    counts.add(event);
  }

  @Override
  public void update(PageState state, ClusterView view, long nanos) {
    // Only a later event shows that a second is complete: idle nodes report late.
    while (counts.all.size() > 1) {
      var second = counts.all.pollFirstEntry();
      var values =
          MetricsView.MEASURES.stream()
              .map(m -> Math.round(10 * m.value().applyAsDouble(second.getValue())) / 10.0);
      state.append("seconds", state.millis(second.getKey() * NANOS), values.toList(), SECONDS);
      state.set(
          "metrics",
          "names",
          MetricsView.MEASURES.stream().map(m -> List.of(m.label(), m.unit())).toList());
    }
  }
}
