// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.chart;

import java.util.List;
import java.util.Optional;
import sandstore.lab.event.LabEvent;
import sandstore.lab.view.ClusterView;
import sandstore.proto.ExperimentMeasured;
import sandstore.proto.LatencyMeasured;
import sandstore.shell.view.PageSection;
import sandstore.shell.view.PageState;

/** The charts of {@code users}, {@code bench} and {@code experiment}, for the web page. */
public final class LoadSection implements PageSection {
  private static final String SECTION = "loadCharts";

  private final LoadCharts charts = new LoadCharts();
  private List<LatencyMeasured> written = List.of();
  private boolean reported;
  private Optional<ExperimentMeasured> writtenExperiment = Optional.empty();

  @Override
  public void add(PageState state, LabEvent event, boolean listed) {
    charts.add(event);
    reported |= event.event().hasLoadMeasured();
  }

  @Override
  public void update(PageState state, ClusterView view, long nanos) {
    if (!charts.hasUsers(view, nanos)) {
      state.set(SECTION, "users", null);
      state.set(SECTION, "retrying", null);
    } else if (reported) {
      state.set(SECTION, "users", PageCharts.of(charts.users(PageCharts.SECONDS), state));
      state.set(SECTION, "retrying", charts.retrying());
    }
    reported = false;
    if (!charts.experiment().equals(writtenExperiment)) {
      writtenExperiment = charts.experiment();
      state.set(SECTION, "experiment", writtenExperiment.map(PageCharts::of).orElse(null));
    }
    if (!view.operations().measured().equals(written)) {
      written = view.operations().measured();
      state.set(SECTION, "latencies", LoadCharts.latencies(view).map(PageCharts::of).orElse(null));
    }
  }
}
