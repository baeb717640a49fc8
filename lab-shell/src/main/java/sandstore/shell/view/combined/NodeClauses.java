// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import com.google.common.collect.Multimaps;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import sandstore.lab.health.Problem;
import sandstore.wire.NodeId;
import sandstore.wire.text.English;

/** Merges the problems that say the same about different nodes. */
final class NodeClauses {
  private NodeClauses() {}

  static List<String> of(
      Stream<Problem> problems, int clusterSize, Function<Problem, String> clause) {
    ListMultimap<Object, Problem> alike =
        MultimapBuilder.linkedHashKeys().arrayListValues().build();
    problems.forEach(
        one -> alike.put(one.plural() == null ? clause.apply(one) : one.plural(), one));
    return Multimaps.asMap(alike).values().stream()
        .map(same -> merged(same, clusterSize, clause.apply(same.get(0))))
        .toList();
  }

  private static String merged(List<Problem> same, int clusterSize, String first) {
    Problem.Plural plural = same.get(0).plural();
    if (same.size() == 1 || plural == null) {
      return first;
    }
    if (same.size() == clusterSize) {
      return plural.ofEachNode();
    }
    List<NodeId> nodes = same.stream().flatMap(one -> one.nodes().stream()).toList();
    return plural.predicate().isEmpty()
        ? first + " (also " + English.and(nodes.subList(1, nodes.size())) + ")"
        : English.and(nodes) + " " + plural.predicate();
  }
}
