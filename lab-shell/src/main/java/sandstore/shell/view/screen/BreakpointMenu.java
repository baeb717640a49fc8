// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.screen;

import java.util.List;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.action.LabAction;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;

/** Draws the menu "run until" over a view. */
final class BreakpointMenu {
  private static final int WIDTH = 46;

  private BreakpointMenu() {}

  static void draw(Canvas body, List<LabAction> choices) {
    int height = choices.size() + 3;
    Canvas over =
        body.part(
            (body.width() - WIDTH) / 2, Math.max(0, (body.height() - height) / 2), WIDTH, height);
    body.onClick(KeyPress.of(KeyPress.Key.ESCAPE));
    over.fill(' ', Ink.PLAIN);
    Canvas inside = over.panel("Run the clock until");
    over.footer("any other key closes this");
    int y = 0;
    for (LabAction choice : choices) {
      inside.button(0, y++, choice.key() + " ", choice.label(), KeyPress.of(choice.key()));
    }
    inside.text(0, y, "or use the command clock until CONDITION", Ink.DIM);
  }
}
