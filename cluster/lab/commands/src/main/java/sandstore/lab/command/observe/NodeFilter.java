// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.observe;

import com.google.common.base.Splitter;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import sandstore.lab.CommandContext;
import sandstore.lab.cluster.state.NodeSelector;
import sandstore.lab.event.EventLog;
import sandstore.proto.Event;
import sandstore.wire.NodeId;

/** The value of {@code --node}, as a test for the reporter of an event. */
final class NodeFilter {
  private static final Set<String> OTHER_REPORTERS =
      Set.of(NodeId.LAB.name(), NodeId.CLIENT.name(), NodeId.S3.name());

  private NodeFilter() {}

  /**
   * An empty value passes all events. A role means the nodes that have it now.
   *
   * @throws sandstore.lab.syntax.UsageException if a word names no present or removed node
   */
  static Predicate<Event> of(CommandContext context, String typed) {
    Set<String> names = new HashSet<>();
    for (String word : Splitter.on(',').trimResults().omitEmptyStrings().split(typed)) {
      String name = NodeSelector.fullName(word);
      if (OTHER_REPORTERS.contains(name) || hasReported(context.events(), name)) {
        names.add(name);
      } else {
        context.nodes(List.of(name)).forEach(node -> names.add(node.name()));
      }
    }
    return event -> names.isEmpty() || names.contains(event.getNode());
  }

  private static boolean hasReported(EventLog log, String name) {
    return log.available().anyMatch(e -> e.event().getNode().equals(name));
  }
}
