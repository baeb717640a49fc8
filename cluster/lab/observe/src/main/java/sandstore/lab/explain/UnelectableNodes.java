// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.explain;

import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.LogTerms;
import sandstore.lab.view.NodeView;
import sandstore.rules.LogPosition;
import sandstore.rules.RaftRule;
import sandstore.wire.NodeId;

/**
 * Finds the voters that could not have won an election, because of their logs, links or processes.
 * Pure.
 */
final class UnelectableNodes {
  private UnelectableNodes() {}

  /**
   * One line for each such voter in this view, or one line that says that there is none. Empty if
   * the end of some log is not known.
   */
  static List<String> in(ClusterView view, NodeId winner) {
    Map<NodeId, LogPosition> ends = new TreeMap<>();
    for (NodeId voter : view.voters()) {
      NodeView node = view.nodes().get(voter);
      long term = node == null ? 0 : LogTerms.termAt(node.terms(), node.lastIndex());
      if (node == null || (term == 0 && !node.wiped())) {
        return List.of();
      }
      ends.put(voter, new LogPosition(node.lastIndex(), term));
    }
    List<String> lines = new ArrayList<>();
    ends.forEach((node, end) -> {
      if (node.equals(winner)) {
        return;
      }
      List<NodeId> newer = List.copyOf(Maps.filterValues(ends, end::isOlderThan).keySet());
      long possible =
          ends.keySet().stream()
              .filter(other ->
                  !newer.contains(other)
                      && view.hasNode(other, NodeView::alive)
                      && view.connected(node, other))
              .count();
      if (!view.hasNode(node, NodeView::alive)) {
        lines.add(node + " could not have won then: it was not running");
      } else if (possible < view.majority()) {
        String cause =
            newer.isEmpty()
                ? "it reached too few voters"
                : "its log ended at %s, older than that of %s (%s)"
                    .formatted(end, EntryHolders.names(newer), RaftRule.OLDER_LOG.source());
        lines.add(
            "%s could not have won then: %s; it could get %s of the %s needed votes"
                .formatted(node, cause, possible, view.majority()));
      }
    });
    return lines.isEmpty() && ends.size() > 1
        ? List.of("every voter's log was new enough to win")
        : lines;
  }
}
