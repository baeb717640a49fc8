// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.network;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import sandstore.shell.view.Selection;
import sandstore.shell.view.draw.Ink;
import sandstore.wire.NodeId;

/**
 * One arrow between the columns of the nodes: a message to one or several receivers, or a link.
 *
 * @param heads a few characters at each receiver, such as its answer
 * @param sentence the details
 * @param chain whether each receiver passes the message on to the next
 */
public record MessageRow(
    Selection id,
    String label,
    Ink ink,
    NodeId from,
    Map<NodeId, String> heads,
    String sentence,
    boolean chain) {
  MessageRow(
      Selection id,
      String label,
      Ink ink,
      NodeId from,
      Map<NodeId, String> heads,
      String sentence) {
    this(id, label, ink, from, heads, sentence, false);
  }

  /** For a chain, one arrow from each node to the next; otherwise this row. */
  public List<MessageRow> hops() {
    List<MessageRow> hops = new ArrayList<>();
    NodeId sender = from;
    for (NodeId receiver : heads.keySet()) {
      hops.add(
          new MessageRow(
              id, label, ink, sender, Map.of(receiver, "hop " + (hops.size() + 1)), sentence));
      sender = receiver;
    }
    return chain ? hops : List.of(this);
  }

  /** Joins two links of one node in one row. */
  public MessageRow plusLink(MessageRow other) {
    Map<NodeId, String> both = new TreeMap<>(heads);
    both.putAll(other.heads);
    return new MessageRow(id, "links of " + from, ink, from, both, sentence);
  }
}
