// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view;

import sandstore.shell.view.draw.ClickTarget;
import sandstore.wire.NodeId;

/**
 * The object that the user has selected. It names the object and not its place, so it stays when
 * the picture changes.
 */
public sealed interface Selection extends ClickTarget {
  /** A node, or the client. */
  record OfNode(NodeId node) implements Selection {}

  /** Both directions of a link. The ends are sorted. */
  record OfLink(NodeId one, NodeId other) implements Selection {
    public static OfLink between(NodeId a, NodeId b) {
      return a.compareTo(b) < 0 ? new OfLink(a, b) : new OfLink(b, a);
    }
  }

  /** A held message, by the id that {@code deliver} takes. */
  record OfHeld(String id) implements Selection {}

  /** A message that was sent, by the order of its first event. */
  record OfMessage(long order) implements Selection {}

  /** A log entry. The term is 0 for all entries at the index. */
  record OfEntry(long index, long term) implements Selection {}

  /** The place of a chunk on one node. The file matters only if several files share the chunk. */
  record OfChunk(String file, String chunk, NodeId node) implements Selection {}
}
