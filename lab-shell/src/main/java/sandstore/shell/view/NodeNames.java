// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import sandstore.wire.NodeId;
import sandstore.wire.text.English;

/** Names several nodes in a sentence. */
public final class NodeNames {
  private NodeNames() {}

  /** The sorted names, as in "node1 and node3" or "node1, 3 and 4". */
  public static String of(Collection<NodeId> nodes) {
    List<String> names = new ArrayList<>();
    for (NodeId node : new TreeSet<>(nodes)) {
      names.add(
          nodes.size() > 2 && !names.isEmpty() && node.isNode()
              ? Integer.toString(node.number())
              : node.name());
    }
    return names.isEmpty() ? "no node" : English.and(names);
  }

  /** The names, followed by {@code is} or {@code are}. */
  public static String are(Collection<NodeId> nodes) {
    return of(nodes) + (nodes.size() > 1 ? " are" : " is");
  }
}
