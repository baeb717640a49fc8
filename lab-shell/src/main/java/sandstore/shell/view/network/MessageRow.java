// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.network;

import java.util.ArrayList;
import java.util.Collection;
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
  static final String STORED = "stored";
  static final String FAILED = "failed";
  static final String LOST = "lost";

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
    for (var head : heads.entrySet()) {
      hops.add(
          new MessageRow(
              id,
              label,
              chunkInk(List.of(head.getValue())),
              sender,
              Map.of(head.getKey(), head.getValue()),
              sentence));
      sender = head.getKey();
    }
    return chain ? hops : List.of(this);
  }

  /** Whether the row shows a message from one end to the other, or the link between them. */
  public boolean passes(String sender, String receiver) {
    return hops().stream().anyMatch(hop -> hop.leads(sender, receiver))
        || (id instanceof Selection.OfLink && leads(receiver, sender));
  }

  private boolean leads(String start, String end) {
    return from.name().equals(start)
        && heads.keySet().stream().anyMatch(head -> head.name().equals(end));
  }

  /** Joins two links of one node in one row. */
  public MessageRow plusLink(MessageRow other) {
    Map<NodeId, String> both = new TreeMap<>(heads);
    both.putAll(other.heads);
    return new MessageRow(id, "links of " + from, ink, from, both, sentence);
  }

  /** Whether the message to this receiver failed or was lost. */
  public boolean failedAt(NodeId receiver) {
    return FAILED.equals(heads.get(receiver)) || LOST.equals(heads.get(receiver));
  }

  /** The arrow of a chunk is green only if all receivers have stored it. */
  static Ink chunkInk(Collection<String> heads) {
    return heads.contains(FAILED)
        ? Ink.BAD
        : heads.stream().allMatch(STORED::equals) ? Ink.GOOD : Ink.WARN;
  }
}
