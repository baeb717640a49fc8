// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import sandstore.shell.view.Moment;
import sandstore.shell.view.Selection;
import sandstore.shell.view.combined.NodeColumns;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.ClickTarget;
import sandstore.shell.view.draw.Sign;

/**
 * The way of the mouse since its button was pressed.
 *
 * @param frame what the screen showed at the press
 */
record MouseDrag(Canvas frame, TerminalInput.Mouse from, TerminalInput.Mouse to) {
  /** What was clicked; null if the mouse has left it. */
  @Nullable ClickTarget clicked() {
    ClickTarget target = frame.targetAt(from.x(), from.y());
    return Objects.equals(target, frame.targetAt(to.x(), to.y())) ? target : null;
  }

  /**
   * The partition that the drag cuts: over several nodes, or through the row of nodes like a knife.
   */
  Optional<String> partition(Moment moment) {
    NodeColumns columns = new NodeColumns(moment, frame.width());
    if (frame.targetAt(from.x(), from.y()) instanceof Selection.OfNode one
        && frame.targetAt(to.x(), to.y()) instanceof Selection.OfNode other) {
      return columns.cutAround(one.node(), other.node());
    }
    int rows = Math.abs(to.y() - from.y());
    boolean cuts =
        rows >= 2
            && Math.abs(to.x() - from.x()) <= 2 * rows
            && rows().anyMatch(y -> frame.targetAt(1, y) instanceof Selection.OfNode);
    return cuts ? columns.cutAt((from.x() + to.x()) / 2) : Optional.empty();
  }

  private IntStream rows() {
    return IntStream.rangeClosed(Math.min(from.y(), to.y()), Math.max(from.y(), to.y()));
  }

  /** Draws the way. */
  void draw(Canvas canvas) {
    int steps = Math.max(1, Math.max(Math.abs(to.x() - from.x()), Math.abs(to.y() - from.y())));
    for (int i = 0; i <= steps; i++) {
      canvas.put(
          from.x() + (to.x() - from.x()) * i / steps,
          from.y() + (to.y() - from.y()) * i / steps,
          Sign.WALL.glyph(),
          Sign.WALL.ink());
    }
  }
}
