// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import java.util.List;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.draw.Sign;
import sandstore.shell.view.sequence.LineStates;
import sandstore.shell.view.sequence.Sequence;
import sandstore.wire.NodeId;

/** Draws the lifelines of one row of the sequence diagram, as they were at the time of that row. */
record Lifelines(Sequence sequence, NodeColumns columns) {
  /** The walls of the present partition begin where it was cut. */
  void draw(Canvas line, long time, boolean faded) {
    line.row(0, ' ', Ink.DIM); // not plain, so that the walls of other panes leave it free
    line.put(NodeColumns.CLIENT, 0, '│', Ink.FRAME);
    for (NodeId node : columns.processes) {
      int x = columns.middle(node);
      switch (sequence.lines().at(node.name(), time)) {
        case RUNS -> line.put(x, 0, '│', Ink.FRAME);
        case LEADS -> line.put(x, 0, '┃', faded ? Ink.FRAME : Ink.LEADER);
        case CAMPAIGNS -> line.put(x, 0, '┆', faded ? Ink.FRAME : Ink.WARN);
        case PAUSED -> line.put(x, 0, '┊', Ink.FRAME);
        case GONE -> {}
      }
    }
    walls(time).forEach(x -> line.put(x, 0, Sign.WALL.glyph(), Sign.WALL.ink()));
  }

  /** The columns of the walls that stood at this time. */
  List<Integer> walls(long time) {
    return time > sequence.cutAt() ? columns.walls() : List.of();
  }

  /** The character with which a line across leaves a lifeline. */
  char junction(String node, long time, boolean left, boolean right) {
    String forms = sequence.lines().at(node, time) == LineStates.State.LEADS ? "┨┠╂" : "┤├┼";
    return forms.charAt(left && right ? 2 : right ? 1 : 0);
  }
}
