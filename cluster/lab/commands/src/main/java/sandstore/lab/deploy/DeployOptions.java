// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.deploy;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.primitives.Ints;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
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
  private static final String NODE = "(node([1-9]|1[0-5])=)?";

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
          case "on" -> all(value, NODE + LOGIN) && list(value).size() <= ClusterFile.MAX_NODES;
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
            case "on" -> "1 to 15 hosts, such as host1,alice@host2,node4=host3";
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

  /**
   * The words of {@code --on}, each {@code [NODE=][USER@]HOST}; empty on a platform without hosts.
   */
  List<String> hosts() {
    return list(values.getOrDefault("on", ""));
  }

  /**
   * {@code [USER@]HOST} of each node. A word of {@code --on} without a name counts by its position.
   */
  public SortedMap<NodeId, String> logins() {
    SortedMap<NodeId, String> logins = new TreeMap<>();
    for (String word : hosts()) {
      logins.put(nodeOf(word).orElse(NodeId.of(logins.size() + 1)), loginOf(word));
    }
    return logins;
  }

  static Optional<NodeId> nodeOf(String word) {
    int sign = word.indexOf('=');
    return sign < 0 ? Optional.empty() : Optional.of(new NodeId(word.substring(0, sign)));
  }

  static String loginOf(String word) {
    return word.substring(word.indexOf('=') + 1);
  }

  DeployOptions with(String name, String value) {
    Map<String, String> changed = new HashMap<>(values);
    changed.put(name, value);
    return new DeployOptions(changed);
  }

  public int nodes() {
    return hosts().isEmpty() ? Integer.parseInt(values.getOrDefault("nodes", "3")) : hosts().size();
  }

  List<NodeId> nodeIds() {
    return hosts().isEmpty()
        ? IntStream.rangeClosed(1, nodes()).mapToObj(NodeId::of).toList()
        : List.copyOf(logins().keySet());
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
