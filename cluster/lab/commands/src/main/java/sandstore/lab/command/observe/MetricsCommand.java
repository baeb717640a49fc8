package sandstore.lab.command.observe;

import static sandstore.lab.Allow.Caller.ALL;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.google.auto.service.AutoService;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.lab.reply.TextTable;
import sandstore.proto.Metric;
import sandstore.proto.MetricsRequest;
import sandstore.proto.MetricsResponse;
import sandstore.wire.NodeId;

@AutoService(LabCommand.class)
@Rights(effect = Rights.Effect.OBSERVES)
@Allow(to = ALL, options = "--over")
@Command(
    name = "metrics",
    headerHeading = "Looking",
    description = "Shows metrics of nodes: calls, latencies, queues, bytes.",
    footer = {
      "Counts and bytes are totals since the node started. With --over, rates are averages over",
      "that interval. Latencies are quantiles: the value at 0.99 is the time within which 99 % of",
      "the calls finished.",
      "",
      "  metrics node2",
      "  metrics leader --over 1s --json",
      "",
      "Related words: stats, statistics, performance, throughput."
    })
public final class MetricsCommand implements LabCommand {
  @Parameters(paramLabel = "NODES", arity = "0..*", description = "the nodes; the default is all")
  private List<String> targets = List.of("all");

  @Option(
      names = "--over",
      paramLabel = "DURATION",
      converter = Quantities.AsDuration.class,
      description = "measure twice with this interval, and also show rates")
  private Duration over = Duration.ZERO;

  @ResultKind("metrics")
  record Readings(List<OfNode> nodes) {}

  record OfNode(boolean answered, List<Reading> metrics, NodeId node) {}

  /**
   * @param tags each tag of the metric, such as {@code service}, {@code method} and {@code
   *     quantile}
   * @param perSecond for a counter that was measured over an interval
   */
  @JsonPropertyOrder({"name", "tags"})
  record Reading(
      String name,
      @JsonAnyGetter Map<String, String> tags,
      double value,
      String unit,
      @Nullable Double perSecond) {}

  @Override
  public void run(CommandContext context) throws InterruptedException {
    List<NodeId> nodes = context.nodes(targets);
    Map<NodeId, MetricsResponse> before = metrics(context.cluster(), nodes);
    Map<NodeId, MetricsResponse> after = before;
    if (!over.isZero()) {
      TimeUnit.NANOSECONDS.sleep(over.toNanos());
      after = metrics(context.cluster(), nodes);
    }
    List<String> text = new ArrayList<>();
    List<OfNode> fields = new ArrayList<>();
    MetricsResponse none = MetricsResponse.getDefaultInstance();
    for (NodeId node : nodes) {
      List<Reading> metrics =
          fields(before.getOrDefault(node, none), after.getOrDefault(node, none));
      fields.add(new OfNode(after.containsKey(node), metrics, node));
      text.add(Style.NODE.of(node));
      metrics.forEach(metric -> text.add(line(metric)));
      if (!after.containsKey(node)) {
        text.add(Style.WARN.of("  does not answer"));
      }
    }
    context.result(new Readings(fields), text);
  }

  /** Leaves out a node that does not answer. It fails only if none answers. */
  private static Map<NodeId, MetricsResponse> metrics(Cluster cluster, List<NodeId> nodes) {
    Map<NodeId, MetricsResponse> metrics = new TreeMap<>();
    for (NodeId node : nodes) {
      try {
        metrics.put(node, cluster.calls().admin(node).metrics(MetricsRequest.getDefaultInstance()));
      } catch (StatusRuntimeException e) {
        if (metrics.isEmpty() && node.equals(nodes.get(nodes.size() - 1))) {
          throw e;
        }
      }
    }
    return metrics;
  }

  private static List<Reading> fields(MetricsResponse before, MetricsResponse after) {
    Map<Metric, Double> earlier = new HashMap<>();
    before.getMetricsList().forEach(m -> earlier.put(key(m), m.getValue()));
    double seconds = earlier.isEmpty() ? 0 : (after.getNanos() - before.getNanos()) / 1e9;
    List<Reading> all = new ArrayList<>();
    for (Metric metric : after.getMetricsList()) {
      Map<String, String> tags = new LinkedHashMap<>();
      metric.getTagsList().forEach(t -> tags.put(t.getKey(), t.getValue()));
      double increase = metric.getValue() - earlier.getOrDefault(key(metric), 0.0);
      Double rate = metric.getCumulative() && seconds > 0 ? increase / seconds : null;
      all.add(new Reading(metric.getName(), tags, metric.getValue(), metric.getUnit(), rate));
    }
    return all;
  }

  /** The same for all values of a metric. */
  private static Metric key(Metric metric) {
    return metric.toBuilder().clearValue().build();
  }

  private static String line(Reading metric) {
    String tags =
        Stream.of("service", "method", "quantile")
            .map(metric.tags()::get)
            .filter(Objects::nonNull)
            .collect(Collectors.joining(" "));
    String rate =
        metric.perSecond() == null
            ? ""
            : ", " + amount(metric.perSecond(), metric.unit()) + " a second";
    return TextTable.row(
        "  %-20s %-40s %s%s", metric.name(), tags, amount(metric.value(), metric.unit()), rate);
  }

  private static String amount(double value, String unit) {
    return switch (unit) {
      case "bytes" -> ByteSizes.of(Math.round(value));
      case "seconds" ->
          value < 1
              ? String.format(Locale.ROOT, "%.2f ms", 1000 * value)
              : String.format(Locale.ROOT, "%.2f s", value);
      default -> String.format(Locale.ROOT, value == Math.rint(value) ? "%.0f" : "%.1f", value);
    };
  }
}
