// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.primitives.Ints;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sandstore.lab.view.CopyState;
import sandstore.lab.view.NodeView;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.PartitionSides;
import sandstore.shell.view.Selection;
import sandstore.shell.view.sequence.Sequence;
import sandstore.shell.view.sequence.SequenceRow;
import sandstore.shell.view.storage.ChunkRow;
import sandstore.shell.view.storage.EntryRow;
import sandstore.wire.NodeId;

/**
 * Moves the selection. Up and down go through the rows of the picture; left and right through the
 * nodes or links.
 */
record SelectionKeys(PictureContent content) {
  static final int PAGE = 10;

  /** The selection after a key. */
  @Nullable Selection after(KeyPress key) {
    List<NodeId> nodes = PartitionSides.order(content.view());
    NodeId node =
        content.selection() instanceof Selection.OfNode chosen
            ? chosen.node()
            : content.selection() instanceof Selection.OfChunk chunk
                ? chunk.node()
                : content.view().leader().map(NodeView::id).orElse(nodes.get(0));
    return switch (key.key()) {
      case CHARACTER -> first(key.character(), nodes, node).orElse(content.selection());
      case LEFT, RIGHT -> sideways(key.is(KeyPress.Key.LEFT) ? -1 : 1, nodes, node);
      case UP, DOWN, PAGE_UP, PAGE_DOWN -> vertically(-key.rowsUp(1, PAGE), node);
      default -> content.selection();
    };
  }

  private Optional<Selection> first(char kind, List<NodeId> nodes, NodeId node) {
    return switch (kind) {
      case 'n' -> Optional.of(new Selection.OfNode(node));
      case 'l' ->
          links(nodes).stream()
              .filter(link -> link.one().equals(node) || link.other().equals(node))
              .findFirst()
              .map(Selection.class::cast);
      case 'm' -> firstMessage();
      case 'e' ->
          VisibleEntries.choose(content.entries(), 1, null).stream().findFirst().map(EntryRow::id);
      case 'c' -> content.chunks().stream().findFirst().map(row -> firstCopy(row, nodes));
      default -> Optional.empty();
    };
  }

  static Selection firstCopy(ChunkRow row, List<NodeId> nodes) {
    return row.on(
        nodes.stream()
            .filter(node -> row.cell(node).state() == CopyState.STORED)
            .findFirst()
            .orElse(nodes.get(0)));
  }

  /** Each pair of nodes, and then the links of the client. */
  private static List<Selection.OfLink> links(List<NodeId> nodes) {
    return Stream.concat(nodes.stream(), Stream.of(NodeId.CLIENT))
        .flatMap(one ->
            nodes.stream()
                .filter(other -> !other.equals(one))
                .map(other -> Selection.OfLink.between(one, other)))
        .distinct()
        .toList();
  }

  private Selection sideways(int step, List<NodeId> nodes, NodeId node) {
    if (content.selection() instanceof Selection.OfLink link) {
      return neighbour(links(nodes), link, step);
    }
    if (content.selection() instanceof Selection.OfChunk chunk) {
      return new Selection.OfChunk(chunk.file(), chunk.chunk(), neighbour(nodes, node, step));
    }
    return new Selection.OfNode(
        content.selection() instanceof Selection.OfNode ? neighbour(nodes, node, step) : node);
  }

  private static <T> T neighbour(List<T> all, T one, int step) {
    return all.get(Math.floorMod(all.indexOf(one) + step, all.size()));
  }

  /** The rows of the sequence diagram that can be selected, from top to bottom. */
  private List<Selection> messages() {
    return content.sequence().rows().stream()
        .filter(row -> row.kind() != SequenceRow.Kind.FOLD)
        .map(SequenceRow::id)
        .distinct()
        .toList();
  }

  /** The first message that waits, or else the newest arrow. */
  private Optional<Selection> firstMessage() {
    Sequence sequence = content.sequence();
    return Stream.concat(sequence.held().stream(), Lists.reverse(sequence.past()).stream())
        .filter(SequenceRow::isArrow)
        .findFirst()
        .map(SequenceRow::id);
  }

  /** A selected message may have joined the row of another one. */
  private @Nullable Selection selectedRow() {
    return content
        .sequence()
        .find(content.selection())
        .map(SequenceRow::id)
        .orElse(content.selection());
  }

  /** The row so many steps below the selected one, or else the last row. */
  @Nullable Selection amongMessages(int step) {
    List<Selection> messages = messages();
    int position = messages.indexOf(selectedRow());
    return position < 0
        ? Iterables.getLast(messages, null)
        : messages.get(Ints.constrainToRange(position + step, 0, messages.size() - 1));
  }

  private Selection vertically(int step, NodeId node) {
    List<Selection> rows = new ArrayList<>(List.of(new Selection.OfNode(node)));
    List<Selection> messages = messages();
    rows.addAll(messages);
    int position = rows.indexOf(selectedRow());
    // The diagram is long, and shows its end.
    if (position <= 0
        && !messages.isEmpty()
        && (position == 0 ? step > 0 : content.selection() == null && step < 0)) {
      return firstMessage().orElse(messages.get(0));
    }
    for (EntryRow row : content.entries()) {
      position = row.has(content.selection()) ? rows.size() : position;
      rows.add(row.id());
    }
    int chunk = ChunkRow.find(content.chunks(), content.selection());
    int next =
        Ints.constrainToRange(
            (chunk < 0 ? position : rows.size() + chunk) + step,
            0,
            rows.size() + content.chunks().size() - 1);
    return next < rows.size()
        ? rows.get(next)
        : content
            .chunks()
            .get(next - rows.size())
            .on(node.isNode() ? node : content.view().nodes().firstKey());
  }
}
