// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import org.junit.jupiter.api.Test;
import sandstore.lab.chart.Distribution;
import sandstore.lab.chart.TimeSeries.Mark;
import sandstore.lab.event.LabEvent;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.EventFold;
import sandstore.proto.Event;

final class LoadChartsTest {
  private final LoadCharts charts = new LoadCharts();
  private ClusterView view = ClusterView.EMPTY;

  private void at(long millis, String text) throws TextFormat.ParseException {
    Event event = TextFormat.parse("node: 'lab' " + text, Event.class);
    charts.add(new LabEvent(0, millis * 1_000_000, event));
    view = EventFold.fold(view, event);
  }

  @Test
  void aCommandIsOneMarkThatNamesWhatItChanged() throws TextFormat.ParseException {
    at(1000, "fault_set { node_rule { node: 'node1' disk_limit: 1 } }");
    at(1001, "fault_set { node_rule { node: 'node2' disk_limit: 1 } }");
    at(2000, "fault_set { node_rule { node: 'node1' disk_limit: 1 unsafe_backoff: true } }");
    at(3000, "fault_set { node_rule { node: 'node1' disk_limit: 1 } }");
    at(4000, "fault_cleared { node_rule { node: 'node1' disk_limit: 1 } }");
    at(5000, "load_measured { attempts: 1 }");
    assertThat(charts.users(10).marks())
        .containsExactly(
            new Mark(1, Mark.Kind.FAULT, "disk 1/s"),
            new Mark(2, Mark.Kind.FAULT, "backoff off"),
            new Mark(3, Mark.Kind.HEALED, "backoff on"),
            new Mark(4, Mark.Kind.HEALED, "healed"));
  }

  @Test
  void aLateReportLeavesNoGapButAPauseDoes() throws TextFormat.ParseException {
    at(1990, "load_measured { ok: 1 }");
    at(3010, "load_measured { ok: 2 }");
    at(6000, "load_measured { ok: 3 }");
    assertThat(charts.users(6).curves().get(0).values())
        .containsExactly(1.0, 2.0, 2.0, 0.0, 0.0, 3.0);
    assertThat(charts.hasUsers(view, 7_000_000_000L)).isTrue();
    assertThat(charts.hasUsers(view, 10_000_000_000L)).isFalse();
  }

  @Test
  void aResultHasTheConditionsThatItsEventHas() throws TextFormat.ParseException {
    String get = "latency_measured { kind: 'get' count: 9 p50_micros: 5 p99_micros: 9 ";
    String bin = " bins { from_micros: 5 to_micros: 9 count: 9 } }";
    at(0, get + "hedges: 2 }");
    at(0, get + "hedging_off: true" + bin);
    at(0, get + "faults: 1 hedges: 3" + bin);
    assertThat(LoadCharts.latencies(view).orElseThrow().samples())
        .extracting(Distribution.Sample::name)
        .containsExactly("9 gets, 2 hedged", "no faults, no hedging", "1 fault, 3 hedged");
  }
}
