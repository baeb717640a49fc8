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
    ListMultimap<String, Problem> alike =
        MultimapBuilder.linkedHashKeys().arrayListValues().build();
    problems.forEach(
        one -> alike.put(one.ofEachNode().isEmpty() ? clause.apply(one) : one.ofEachNode(), one));
    return Multimaps.asMap(alike).values().stream()
        .map(same -> merged(same, clusterSize, clause.apply(same.get(0))))
        .toList();
  }

  private static String merged(List<Problem> same, int clusterSize, String first) {
    if (same.size() == 1 || same.get(0).ofEachNode().isEmpty()) {
      return first;
    }
    List<NodeId> others = same.stream().skip(1).flatMap(one -> one.nodes().stream()).toList();
    return same.size() == clusterSize
        ? same.get(0).ofEachNode()
        : first + " (also " + English.and(others) + ")";
  }
}
