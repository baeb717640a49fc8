// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.chart;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.LongStream;
import sandstore.lab.chart.ChartUnit;
import sandstore.lab.chart.Distribution;
import sandstore.lab.chart.TimeSeries;
import sandstore.lab.chart.TimeSeries.Curve;
import sandstore.lab.chart.TimeSeries.Tone;
import sandstore.lab.event.LabEvent;
import sandstore.lab.reply.Style;
import sandstore.lab.view.ClusterView;
import sandstore.proto.ExperimentMeasured;
import sandstore.proto.LatencyMeasured;
import sandstore.proto.LoadMeasured;
import sandstore.wire.text.English;

/**
 * Makes the charts of the commands {@code users}, {@code bench} and {@code experiment}. Not
 * thread-safe.
 */
public final class LoadCharts {
  private static final int KEPT_SECONDS = 600;

  /** After this time without a report, the users have stopped. */
  private static final long STALE_NANOS = 3_000_000_000L;

  private final TreeMap<Long, LoadMeasured> reports = new TreeMap<>();
  private final ChartMarks marks = new ChartMarks();
  private long lastNanos;
  private Optional<ExperimentMeasured> experiment = Optional.empty();

  /** Takes the next event. */
  public void add(LabEvent at) {
    marks.add(at);
    if (at.event().hasExperimentMeasured()) {
      experiment = Optional.of(at.event().getExperimentMeasured());
    } else if (at.event().hasLatencyMeasured()
        || at.event().hasFaultSet()
        || at.event().hasOperationInvoked()) {
      experiment = Optional.empty();
    }
    if (!at.event().hasLoadMeasured()) {
      return;
    }
    long second = ChartMarks.second(at.receivedNanos());
    // The reports are a little more than a second apart, so one of them can cover two seconds.
    if (reports.containsKey(second - 2)) {
      reports.putIfAbsent(second - 1, at.event().getLoadMeasured());
    }
    reports.put(second, at.event().getLoadMeasured());
    reports.headMap(second - KEPT_SECONDS).clear();
    lastNanos = at.receivedNanos();
  }

  /** The experiment of a lesson, until the lesson does something else with its own cluster. */
  public Optional<ExperimentMeasured> experiment() {
    return experiment;
  }

  /** Whether the users run at this time. */
  public boolean hasUsers(ClusterView view, long nanos) {
    return !reports.isEmpty() && view.clock().elapsedNanos(lastNanos, nanos) < STALE_NANOS;
  }

  /** The attempts and the successes of the users, who must have run. */
  public TimeSeries users(int seconds) {
    return TimeSeries.of(
        "Users, per second",
        ChartUnit.COUNT,
        reports.lastKey(),
        List.of(
            new Curve("OK", Tone.GOOD, values(seconds, LoadMeasured::getOk)),
            new Curve("attempts", Tone.DIM, values(seconds, LoadMeasured::getAttempts))),
        marks.all());
  }

  /** How many users have failed in their last attempt, in words. */
  public String retrying() {
    return reports.lastEntry().getValue().getRetrying() + " retrying";
  }

  private List<Double> values(int seconds, ToIntFunction<LoadMeasured> figure) {
    return LongStream.rangeClosed(reports.lastKey() - seconds + 1, reports.lastKey())
        .mapToObj(second -> reports.getOrDefault(second, LoadMeasured.getDefaultInstance()))
        .map(report -> (double) figure.applyAsInt(report))
        .toList();
  }

  /** The last results of {@code bench}, oldest first; empty if it has measured nothing. */
  public static Optional<Distribution> latencies(ClusterView view) {
    List<Distribution.Sample> samples =
        view.operations().measured().stream()
            .filter(result -> result.getCount() > 0)
            .map(LoadCharts::sample)
            .toList();
    return samples.isEmpty() ? Optional.empty() : Optional.of(Distribution.of("Latency", samples));
  }

  private static Distribution.Sample sample(LatencyMeasured result) {
    String size = English.count(result.getCount(), Style.sanitize(result.getKind()));
    // Older events have no histogram, and do not list the conditions.
    String name =
        result.getBinsCount() == 0
            ? size
            : result.getFaults() == 0 ? "no faults" : English.count(result.getFaults(), "fault");
    if (result.getKind().equals("get")) {
      name += result.getHedgingOff() ? ", no hedging" : ", " + result.getHedges() + " hedged";
    } else if (result.getBinsCount() > 0) {
      name = Style.sanitize(result.getKind()) + ", " + name;
    }
    return new Distribution.Sample(
        name,
        result.getBinsCount() == 0 ? "" : size,
        result.getP50Micros() / 1e3,
        result.getP99Micros() / 1e3,
        result.getBinsList().stream()
            .map(bin ->
                new Distribution.Bin(
                    bin.getFromMicros() / 1e3, bin.getToMicros() / 1e3, bin.getCount()))
            .toList());
  }
}
