// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.deploy;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.primitives.Ints;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.NodeId;
import sandstore.wire.standalone.ClusterFile;

/**
 * The options of a deployment, by their names without dashes. Each value is checked, so none needs
 * quotes in a shell line or in YAML.
 */
public record DeployOptions(Map<String, String> values) {
  private static final String HOST = "[A-Za-z0-9]([A-Za-z0-9.-]{0,251}[A-Za-z0-9])?";
  private static final String LOGIN = "([A-Za-z0-9_][A-Za-z0-9_.-]{0,63}@)?" + HOST;

  /**
   * Checks the values.
   *
   * @throws UsageException if one is malformed or out of range
   */
  public DeployOptions {
    values = ImmutableSortedMap.copyOf(values);
    values.forEach(DeployOptions::check);
  }

  private static void check(String name, String value) {
    boolean valid =
        switch (name) {
          case "on" -> all(value, LOGIN) && list(value).size() <= ClusterFile.MAX_NODES;
          case "gateway-host" -> all(value, HOST);
          case "nodes", "replicas" -> within(value, 1, ClusterFile.MAX_NODES);
          case "port" -> within(value, 1024, 65_000);
          case "image" -> value.matches("[a-z0-9][A-Za-z0-9._/:@-]{0,254}");
          case "namespace" -> value.matches("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");
          case "disk" -> value.matches("[1-9][0-9]{0,5}(Mi|Gi|Ti)");
          default -> false;
        };
    if (!valid) {
      String wanted =
          switch (name) {
            case "on" -> "1 to 15 hosts, such as host1,alice@host2";
            case "gateway-host" -> "names, such as s3.example";
            case "nodes", "replicas" -> "1 to 15";
            case "port" -> "1024 to 65000";
            case "disk" -> "a size such as 10Gi";
            default -> "a name in small letters";
          };
      throw new UsageException(
          "--" + name + " cannot be " + Style.sanitize(value), "it takes " + wanted);
    }
  }

  private static boolean all(String value, String pattern) {
    return list(value).stream().allMatch(word -> word.matches(pattern));
  }

  private static boolean within(String value, int min, int max) {
    Integer number = Ints.tryParse(value);
    return number != null && number >= min && number <= max;
  }

  private static List<String> list(String value) {
    return value.isEmpty() ? List.of() : Splitter.on(',').trimResults().splitToList(value);
  }

  /** {@code [USER@]HOST} of each node; empty on a platform without hosts. */
  public List<String> hosts() {
    return list(values.getOrDefault("on", ""));
  }

  public int nodes() {
    return hosts().isEmpty() ? Integer.parseInt(values.getOrDefault("nodes", "3")) : hosts().size();
  }

  List<NodeId> nodeIds() {
    return IntStream.rangeClosed(1, nodes()).mapToObj(NodeId::of).toList();
  }

  int replicas() {
    return Integer.parseInt(
        values.getOrDefault("replicas", Integer.toString(Math.min(3, nodes()))));
  }

  int port() {
    return Integer.parseInt(values.getOrDefault("port", "7400"));
  }

  String image() {
    return values.getOrDefault("image", "sandstore-lab");
  }

  String namespace() {
    return values.getOrDefault("namespace", "sandstore");
  }

  String disk() {
    return values.getOrDefault("disk", "10Gi");
  }

  List<String> gatewayHosts() {
    return list(values.getOrDefault("gateway-host", ""));
  }
}
