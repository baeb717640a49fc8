// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.deploy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sandstore.wire.NodeId;
import sandstore.wire.standalone.ClusterFile;

/**
 * Gives each node on a host its port and its zone. A node that stays on its host keeps both. Any
 * other takes the next free port of its host, and shares the zone of the nodes there.
 */
final class HostSlots {
  private HostSlots() {}

  /**
   * Returns the entries in order, without commands.
   *
   * @param earlier the entries of the last deployment; one with port 0 gets a new port
   */
  static List<ClusterFile.Entry> of(
      SortedMap<NodeId, String> hosts, int firstPort, List<ClusterFile.Entry> earlier) {
    SortedMap<NodeId, ClusterFile.Entry> placed = new TreeMap<>();
    earlier.stream()
        .filter(old -> isOn(old, hosts.getOrDefault(old.id(), "")))
        .forEach(old -> placed.put(old.id(), old));
    hosts.forEach((node, host) -> {
      ClusterFile.Entry kept = placed.get(node);
      List<ClusterFile.Entry> current = new ArrayList<>(placed.values());
      int port =
          kept != null && kept.address().getPort() > 0
              ? kept.address().getPort()
              : freePort(host, firstPort, current, earlier);
      String zone = kept != null ? kept.zone() : zone(node, host, current, earlier);
      placed.put(node, new ClusterFile.Entry(DeployFiles.address(node, host, port), zone, "", ""));
    });
    return List.copyOf(placed.values());
  }

  private static boolean isOn(ClusterFile.Entry entry, String host) {
    return entry.address().getHost().equalsIgnoreCase(host);
  }

  /** A node that has left may still listen, so its port is not free. */
  private static int freePort(
      String host, int first, List<ClusterFile.Entry> current, List<ClusterFile.Entry> earlier) {
    List<Integer> taken =
        Stream.concat(current.stream(), earlier.stream())
            .filter(entry -> isOn(entry, host))
            .map(entry -> entry.address().getPort())
            .toList();
    return IntStream.iterate(first, port -> port + 1)
        .filter(port -> !taken.contains(port))
        .findFirst()
        .orElseThrow();
  }

  private static String zone(
      NodeId node, String host, List<ClusterFile.Entry> current, List<ClusterFile.Entry> earlier) {
    Optional<String> shared =
        current.stream()
            .filter(entry -> isOn(entry, host))
            .map(ClusterFile.Entry::zone)
            .findFirst();
    Stream<String> own =
        earlier.stream().filter(old -> old.id().equals(node)).map(ClusterFile.Entry::zone);
    Stream<String> unused =
        IntStream.rangeClosed(1, 2 * ClusterFile.MAX_NODES)
            .mapToObj(number -> "zone" + number)
            .filter(zone -> earlier.stream().noneMatch(old -> old.zone().equals(zone)));
    return shared.orElseGet(() ->
        Stream.concat(own, unused)
            .filter(zone -> current.stream().noneMatch(entry -> entry.zone().equals(zone)))
            .findFirst()
            .orElseThrow());
  }
}
