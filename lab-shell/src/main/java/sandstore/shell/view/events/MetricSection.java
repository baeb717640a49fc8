// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.events;

import java.util.List;
import sandstore.lab.chart.TimeSeries;
import sandstore.lab.event.LabEvent;
import sandstore.lab.view.ClusterView;
import sandstore.shell.view.PageSection;
import sandstore.shell.view.PageState;
import sandstore.shell.view.chart.PageCharts;

/** The rates and times of the last minute, for the web page. */
public final class MetricSection implements PageSection {
  private final PerSecondCounts counts = new PerSecondCounts();
  private long written = Long.MIN_VALUE;

  @Override
  public void add(PageState state, LabEvent event, boolean listed) {
    counts.add(event);
  }

  @Override
  public void update(PageState state, ClusterView view, long nanos) {
    // Only a later event shows that a second is complete: idle nodes report late.
    if (counts.all.size() < 2 || counts.all.lastKey() - 1 == written) {
      return;
    }
    written = counts.all.lastKey() - 1;
    counts.all.headMap(written - PageCharts.SECONDS).clear();
    List<TimeSeries> charts = MetricCharts.of(counts, written, PageCharts.SECONDS);
    for (int i = 0; i < charts.size(); i++) {
      state.set("metrics", String.valueOf(i), PageCharts.of(charts.get(i), state));
    }
  }
}
