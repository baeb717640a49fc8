// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chaos.invariant;

import com.google.common.collect.Sets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;

/**
 * Tries every loss of some nodes or zones, and counts what is left. It shares no code with the
 * store's fault tolerance, so that it can judge it.
 *
 * @param domainOf for each node, the name of what fails as a whole: the node itself, or its zone
 */
record LossSearch(Map<String, String> domainOf) {
  static LossSearch ofNodes(ClusterView view) {
    return of(view, node -> node.id().name());
  }

  static LossSearch ofZones(ClusterView view) {
    return of(view, NodeView::zone);
  }

  private static LossSearch of(ClusterView view, Function<NodeView, String> domain) {
    return new LossSearch(
        view.nodes().values().stream().collect(Collectors.toMap(node -> node.id().name(), domain)));
  }

  /**
   * Finds up to so many domains whose loss leaves fewer holders than needed; empty if there are
   * none.
   */
  Optional<Set<String>> fatalLoss(Collection<String> holders, int needed, int losses) {
    if (losses < 0) {
      return Optional.empty();
    }
    List<String> held = domains(holders);
    Set<String> domains = new TreeSet<>(held);
    return Sets.combinations(domains, Math.min(losses, domains.size())).stream()
        .filter(lost -> held.stream().filter(domain -> !lost.contains(domain)).count() < needed)
        .findFirst();
  }

  /**
   * The most domains that any choice of so many of these nodes can lose; -1 if they are too few.
   */
  int mostLosses(Set<String> nodes, int count, int needed) {
    int most = -1;
    for (Set<String> choice : Sets.combinations(nodes, Math.min(count, nodes.size()))) {
      while (fatalLoss(choice, needed, most + 1).isEmpty()) {
        most++;
      }
    }
    return most;
  }

  private List<String> domains(Collection<String> nodes) {
    return nodes.stream().map(node -> domainOf.getOrDefault(node, node)).toList();
  }
}
