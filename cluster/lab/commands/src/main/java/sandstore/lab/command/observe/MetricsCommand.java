package sandstore.lab.command.observe;

import com.google.auto.service.AutoService;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.reply.Style;
import sandstore.proto.Metric;
import sandstore.proto.MetricsRequest;
import sandstore.proto.MetricsResponse;
import sandstore.wire.NodeId;

@AutoService(LabCommand.class)
@Rights(remote = Rights.Remote.ANY_KEY, effect = Rights.Effect.OBSERVES)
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
    List<Map<String, Object>> fields = new ArrayList<>();
    MetricsResponse none = MetricsResponse.getDefaultInstance();
    for (NodeId node : nodes) {
      List<Map<String, Object>> metrics =
          fields(before.getOrDefault(node, none), after.getOrDefault(node, none));
      fields.add(
          Map.of("node", node.name(), "metrics", metrics, "answered", after.containsKey(node)));
      text.add(Style.NODE.of(node));
      metrics.forEach(metric -> text.add(line(metric)));
      if (!after.containsKey(node)) {
        text.add(Style.WARN.of("  does not answer"));
      }
    }
    context.result("metrics", Map.of("nodes", fields), text);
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

  private static List<Map<String, Object>> fields(MetricsResponse before, MetricsResponse after) {
    Map<Metric, Double> earlier = new HashMap<>();
    before.getMetricsList().forEach(m -> earlier.put(key(m), m.getValue()));
    double seconds = earlier.isEmpty() ? 0 : (after.getNanos() - before.getNanos()) / 1e9;
    List<Map<String, Object>> all = new ArrayList<>();
    for (Metric metric : after.getMetricsList()) {
      Map<String, Object> fields = new LinkedHashMap<>();
      fields.put("name", metric.getName());
      metric.getTagsList().forEach(t -> fields.put(t.getKey(), t.getValue()));
      fields.put("value", metric.getValue());
      fields.put("unit", metric.getUnit());
      if (metric.getCumulative() && seconds > 0) {
        double increase = metric.getValue() - earlier.getOrDefault(key(metric), 0.0);
        fields.put("perSecond", increase / seconds);
      }
      all.add(fields);
    }
    return all;
  }

  /** The same for all values of a metric. */
  private static Metric key(Metric metric) {
    return metric.toBuilder().clearValue().build();
  }

  private static String line(Map<String, Object> metric) {
    String tags =
        Stream.of("service", "method", "quantile")
            .filter(metric::containsKey)
            .map(tag -> String.valueOf(metric.get(tag)))
            .collect(Collectors.joining(" "));
    String rate =
        metric.containsKey("perSecond") ? ", " + amount(metric, "perSecond") + " a second" : "";
    return "  %-20s %-40s %s%s".formatted(metric.get("name"), tags, amount(metric, "value"), rate);
  }

  private static String amount(Map<String, Object> metric, String field) {
    double value = metric.get(field) instanceof Double number ? number : 0;
    return switch (String.valueOf(metric.get("unit"))) {
      case "bytes" -> ByteSizes.of(Math.round(value));
      case "seconds" ->
          value < 1
              ? String.format(Locale.ROOT, "%.2f ms", 1000 * value)
              : String.format(Locale.ROOT, "%.2f s", value);
      default -> String.format(Locale.ROOT, value == Math.rint(value) ? "%.0f" : "%.1f", value);
    };
  }
}
