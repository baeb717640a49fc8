// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.ownraft;

import java.util.List;
import sandstore.lab.reply.Style;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.combined.PaneHeading;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;

/** The rows below a run in memory: a title, some sentences, and buttons. */
final class StepPane {
  private final Canvas canvas;
  private int row = 1;
  private int buttonColumn = 1;

  StepPane(int width, int rows, String title) {
    canvas = new Canvas(width, rows);
    PaneHeading.draw(canvas, title, "", false);
  }

  static List<String> wrap(String text, int width) {
    return Canvas.wrap(Style.sanitize(text), Math.max(2, width - 2));
  }

  void paragraph(String text, Ink ink) {
    for (String line : wrap(text, canvas.width())) {
      if (row < canvas.height() - 1) {
        canvas.text(1, row++, line, ink);
      }
    }
  }

  /** Leaves out a button that would be cut. Its key still works. */
  void button(char key, String label) {
    if (buttonColumn + label.length() + 2 > canvas.width()) {
      return;
    }
    buttonColumn =
        canvas.button(
                buttonColumn, canvas.height() - 1, String.valueOf(key), label, KeyPress.of(key))
            + 2;
  }

  Canvas canvas() {
    return canvas;
  }
}
