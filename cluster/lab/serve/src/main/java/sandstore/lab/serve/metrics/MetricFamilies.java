package sandstore.lab.serve.metrics;

import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import sandstore.proto.Histogram;

/**
 * Collects the samples of one scrape. Names get the prefix {@code sandstore_}; labels are names and
 * values in turn.
 */
final class MetricFamilies {
  private static final String PREFIX = "sandstore_";

  private final Map<String, GaugeSnapshot.Builder> gauges = new HashMap<>();
  private final Map<String, CounterSnapshot.Builder> counters = new HashMap<>();
  private final Map<String, HistogramSnapshot.Builder> histograms = new HashMap<>();

  void gauge(String name, String help, double value, String... labels) {
    if (!Double.isNaN(value)) {
      gauges
          .computeIfAbsent(name, n -> GaugeSnapshot.builder().name(PREFIX + n).help(help))
          .dataPoint(
              GaugeSnapshot.GaugeDataPointSnapshot.builder()
                  .value(value)
                  .labels(Labels.of(labels))
                  .build());
    }
  }

  void counter(String name, String help, double value, String... labels) {
    if (!Double.isNaN(value)) {
      counters
          .computeIfAbsent(name, n -> CounterSnapshot.builder().name(PREFIX + n).help(help))
          .dataPoint(
              CounterSnapshot.CounterDataPointSnapshot.builder()
                  .value(value)
                  .labels(Labels.of(labels))
                  .build());
    }
  }

  void histogram(Histogram durations, String... labels) {
    var buckets = ClassicHistogramBuckets.of(durations.getBoundsList(), durations.getCountsList());
    histograms
        .computeIfAbsent(
            durations.getName(),
            n ->
                HistogramSnapshot.builder()
                    .name(PREFIX + n + "_duration_seconds")
                    .help("The time of each " + n.replace('_', ' ') + "."))
        .dataPoint(
            HistogramSnapshot.HistogramDataPointSnapshot.builder()
                .classicHistogramBuckets(buckets)
                .sum(durations.getSum())
                .labels(Labels.of(labels))
                .build());
  }

  MetricSnapshots snapshots() {
    List<MetricSnapshot> all = new ArrayList<>();
    gauges.values().forEach(family -> all.add(family.build()));
    counters.values().forEach(family -> all.add(family.build()));
    histograms.values().forEach(family -> all.add(family.build()));
    return new MetricSnapshots(all);
  }
}
