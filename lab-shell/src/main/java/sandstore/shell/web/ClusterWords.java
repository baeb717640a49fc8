// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import sandstore.lab.view.ClusterView;
import sandstore.shell.view.PartitionSides;
import sandstore.wire.NodeId;

/**
 * What the words of a typed line can stand for at one moment. With it, the site takes {@code kill
 * node1} for {@code kill leader}.
 *
 * @param groups the nodes of {@code leader}, {@code followers}, {@code alive}, {@code dead}, and of
 *     each site or zone
 * @param held oldest first
 */
record ClusterWords(Map<String, List<String>> groups, List<HeldName> held) {
  /** The words by which a command can name a held message. */
  record HeldName(String id, String from, String to, String kind, boolean reply) {}

  Optional<NodeId> leader() {
    return groups.getOrDefault("leader", List.of()).stream().findFirst().map(NodeId::new);
  }

  static ClusterWords of(ClusterView view) {
    Map<String, List<String>> groups = new TreeMap<>();
    Map<NodeId, String> places = PartitionSides.places(view);
    groups.putAll(
        places.entrySet().stream()
            .collect(
                Collectors.groupingBy(
                    Map.Entry::getValue,
                    Collectors.mapping(node -> node.getKey().name(), Collectors.toList()))));
    view.leader().ifPresent(leader -> groups.put("leader", List.of(leader.id().name())));
    groups.put("followers", NodeId.names(view.nodeIds(node -> node.alive() && !node.leads())));
    groups.put("alive", NodeId.names(view.nodeIds(node -> node.alive())));
    groups.put("dead", NodeId.names(view.nodeIds(node -> !node.alive())));
    return new ClusterWords(
        groups,
        view.heldMessages().held().stream()
            .map(held ->
                new HeldName(
                    held.id(),
                    held.from().name(),
                    held.to().name(),
                    held.message().getKind(),
                    held.message().getReply()))
            .toList());
  }
}
