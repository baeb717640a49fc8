// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.network;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import sandstore.shell.view.Selection;
import sandstore.shell.view.draw.Ink;
import sandstore.wire.NodeId;

/**
 * One arrow between the columns of the nodes: a message to one or several receivers, or a link.
 *
 * @param from {@link NodeId#NONE} for a row that has only words in the columns
 * @param heads a few characters at each receiver, such as its answer
 * @param sentence the details
 * @param parts the same in several rows, such as the hops of a chain; empty if this row shows all
 * @param subject the file or the entry that the message carries
 */
public record MessageRow(
    Selection id,
    String label,
    Ink ink,
    NodeId from,
    Map<NodeId, String> heads,
    String sentence,
    List<MessageRow> parts,
    Subject subject) {
  static final String STORED = "stored";
  static final String FAILED = "failed";
  static final String LOST = "lost";
  static final String DAMAGED = "damaged";

  /**
   * What a message is about.
   *
   * @param file empty if it is not known
   * @param entry the last log entry that it carries; 0 for none
   * @param minor whether other rows get room for their parts first
   */
  public record Subject(String file, long entry, boolean minor) {
    static final Subject NONE = new Subject("", 0, false);
  }

  MessageRow(
      Selection id,
      String label,
      Ink ink,
      NodeId from,
      Map<NodeId, String> heads,
      String sentence) {
    this(id, label, ink, from, heads, sentence, List.of(), Subject.NONE);
  }

  /** A part of this row. */
  MessageRow part(String words, Ink colour, NodeId sender, Map<NodeId, String> receivers) {
    return new MessageRow(id, words, colour, sender, receivers, sentence, List.of(), subject);
  }

  MessageRow with(List<MessageRow> ownParts) {
    return new MessageRow(id, label, ink, from, heads, sentence, ownParts, subject);
  }

  MessageRow about(Subject other) {
    return new MessageRow(id, label, ink, from, heads, sentence, parts, other);
  }

  /** Whether the row has a line; otherwise it has only words. */
  public boolean isArrow() {
    return !from.equals(NodeId.NONE);
  }

  /** The fullest form that fits into so many rows: all parts, only their arrows, or this row. */
  public List<MessageRow> within(int rows) {
    List<MessageRow> arrows = parts.stream().filter(MessageRow::isArrow).toList();
    return parts.isEmpty() || arrows.size() > rows
        ? List.of(this)
        : parts.size() <= rows ? parts : arrows;
  }

  /** Whether the row shows a message from one end to the other, or the link between them. */
  public boolean passes(String sender, String receiver) {
    return within(Integer.MAX_VALUE).stream().anyMatch(hop -> hop.leads(sender, receiver))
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
    return FAILED.equals(heads.get(receiver))
        || LOST.equals(heads.get(receiver))
        || DAMAGED.equals(heads.get(receiver));
  }
}
