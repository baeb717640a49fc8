// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import sandstore.shell.view.action.ClockActions;
import sandstore.shell.view.action.LabAction;
import sandstore.shell.view.action.LabActions;
import sandstore.shell.view.storage.ChunkRow;
import sandstore.wire.NodeId;

/**
 * Finds the actions on the object that a request of the page names:
 *
 * <ul>
 *   <li>{@code node=node1}, {@code link=node1,node2}, {@code held=node1.3} or {@code entry=7}
 *   <li>{@code copy=node1,CHUNK}: that node's copy of a chunk; with {@code ,2} after it, of the
 *       second next chunk of that row
 *   <li>{@code side=node1,node2}: one side of a partition
 *   <li>nothing: the whole cluster, and its clock
 * </ul>
 */
record PageActions(LabActions actions, Supplier<List<ChunkRow>> chunks) {
  private static final char NO_KEY = ' ';

  /**
   * Returns no action for an object that does not exist.
   *
   * @throws IllegalArgumentException if the query has none of the forms above
   */
  List<LabAction> on(Map<String, String> query) {
    if (query.isEmpty()) {
      return Stream.concat(
              actions.general().stream(), new ClockActions(actions.view()).controls().stream())
          .toList();
    }
    checkArgument(query.size() == 1, "name only one object");
    Map.Entry<String, String> object = query.entrySet().iterator().next();
    String name = object.getValue();
    List<String> parts = Splitter.on(',').splitToList(name);
    List<NodeId> nodes = allNodes().stream().filter(id -> parts.contains(id.name())).toList();
    return switch (object.getKey()) {
      case "node" -> nodes.size() == 1 ? onNode(nodes.get(0)) : List.of();
      case "link" -> nodes.size() == 2 ? actions.onLink(nodes.get(0), nodes.get(1)) : List.of();
      case "held" -> actions.onHeld(name);
      case "entry" -> actions.onEntry(Long.parseLong(name));
      case "copy" -> nodes.size() == 1 ? onCopy(nodes.get(0), parts) : List.of();
      case "side" ->
          LabActions.partition(allNodes(), nodes).stream()
              .map(line -> new LabAction("partition", NO_KEY, "partition", line, "", false))
              .toList();
      default ->
          throw new IllegalArgumentException(
              "an object is a node, link, held, entry, copy or side");
    };
  }

  private List<NodeId> allNodes() {
    return List.copyOf(actions.view().nodes().keySet());
  }

  /**
   * Includes cutting and healing the node's links, because keys cannot select a link in the page.
   */
  private List<LabAction> onNode(NodeId node) {
    Stream<LabAction> onLinks =
        allNodes().stream()
            .filter(other -> !other.equals(node))
            .flatMap(other -> actions.onLink(node, other).stream())
            .filter(action -> action.enabled() && !action.id().equals("slow"))
            .map(action ->
                new LabAction(
                    action.line(), NO_KEY, action.label(), action.line(), "", action.destroys()));
    return Stream.concat(actions.onNode(node).stream(), onLinks).toList();
  }

  private List<LabAction> onCopy(NodeId node, List<String> parts) {
    String named = Iterables.get(parts, 1, "");
    int offset = Integer.parseInt(Iterables.get(parts, 2, "0"));
    return chunks.get().stream()
        .filter(row -> row.chunks().contains(named))
        .flatMap(row -> row.singles().stream().skip((long) row.chunks().indexOf(named) + offset))
        .findFirst()
        .map(row -> LabActions.onCopy(row, row.on(node)))
        .orElse(List.of());
  }
}
