// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import com.google.common.primitives.Ints;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import sandstore.shell.view.Moment;
import sandstore.shell.view.PartitionSides;
import sandstore.shell.view.action.LabActions;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.draw.Sign;
import sandstore.wire.NodeId;

/**
 * Gives each node a column. The nodes of one side of a partition, and of one site, are neighbours.
 * The names of the rows and the client are at the left. Once the S3 server is in use, it has the
 * first column.
 */
public final class NodeColumns {
  /** The column of the client's lifeline. The signs of a row stand to the left of it. */
  static final int CLIENT = 3;

  private static final int MIN_LABEL = 20;
  private static final int MAX_LABEL = 44;
  private static final int MAX_COLUMN = 26;

  final List<NodeId> nodes;
  final List<List<NodeId>> sides;

  /** All that have a column. */
  final List<NodeId> processes;

  /** The cells of the names, and of one column. The first cell of a column is a gap. */
  final int label;

  final int width;

  public NodeColumns(Moment moment, int screenWidth) {
    sides = PartitionSides.of(moment.view());
    nodes = PartitionSides.order(moment.view());
    processes =
        PictureContent.hasS3(moment)
            ? Stream.concat(Stream.of(NodeId.S3), nodes.stream()).toList()
            : nodes;
    int count = Math.max(1, processes.size());
    width =
        Ints.constrainToRange(
            (screenWidth - Math.max(MIN_LABEL, screenWidth / 4)) / count, 2, MAX_COLUMN);
    label = Math.min(MAX_LABEL, screenWidth - count * width);
  }

  int left(NodeId node) {
    return label + processes.indexOf(node) * width + 1;
  }

  /** A node that has left the cluster has no lifeline. */
  boolean has(NodeId end) {
    return !end.isNode() || nodes.contains(end);
  }

  /** The column of the lifeline. */
  int middle(NodeId node) {
    return processes.contains(node) ? left(node) + (width - 2) / 2 : CLIENT;
  }

  /** The column of the first lifeline after the client's. */
  int first() {
    return label + 1 + (width - 2) / 2;
  }

  /** The command that cuts the network at this column of the screen. */
  public Optional<String> cutAt(int x) {
    return LabActions.partition(nodes, nodes.stream().filter(node -> middle(node) < x).toList());
  }

  /** The command that cuts off two nodes and those between them. */
  public Optional<String> cutAround(NodeId one, NodeId other) {
    int a = nodes.indexOf(one);
    int b = nodes.indexOf(other);
    return a < 0 || b < 0 || a == b
        ? Optional.empty()
        : LabActions.partition(nodes, nodes.subList(Math.min(a, b), Math.max(a, b) + 1));
  }

  /** The columns between the sides of a partition. */
  List<Integer> walls() {
    List<Integer> walls = new ArrayList<>();
    int start = label + (processes.size() - nodes.size()) * width;
    int x = start;
    for (List<NodeId> side : sides) {
      if (x > start) {
        walls.add(x);
      }
      x += side.size() * width;
    }
    return walls;
  }

  /** Draws a wall between two sides. It covers headings, but no text and no sequence diagram. */
  void drawWalls(Canvas canvas) {
    for (int x : walls()) {
      for (int y = 0; x + 1 < canvas.width() && y < canvas.height(); y++) {
        String cell = canvas.cellAt(x, y);
        Ink ink = canvas.inkAt(x, y);
        if ((cell.equals(" ") && ink == Ink.PLAIN)
            || (cell.matches("[─━]") && (ink == Ink.FRAME || ink == Ink.FOCUS))) {
          canvas.put(x, y, Sign.WALL.glyph(), Sign.WALL.ink());
        }
      }
    }
  }
}
