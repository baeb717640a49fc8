// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.action.ClockActions;
import sandstore.shell.view.action.LabAction;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;

/** Draws the line with the controls of the clock, and the actions that need no selection. */
final class ControlBar {
  /** If the line is too short, these buttons are left out, in this order. Their keys still work. */
  private static final String OPTIONAL = "+BU-";

  private ControlBar() {}

  /**
   * Returns the column after the buttons.
   *
   * @param spare columns that optional buttons leave free
   */
  static int draw(Canvas line, OfferedActions offered, List<LabAction> general, int spare) {
    Map<Character, String> labels = new LinkedHashMap<>();
    Set<String> commands = new HashSet<>();
    Consumer<LabAction> add =
        action -> {
          if (commands.add(action.line())) {
            labels.put(action.key(), action.label());
          }
        };
    offered.controls().forEach(add);
    if (!offered.breakpoints().isEmpty()) {
      labels.put(ClockActions.MENU_KEY, "until…");
    }
    general.forEach(add);
    for (int i = 0; i < OPTIONAL.length() && width(labels) > line.width() - spare; i++) {
      labels.remove(OPTIONAL.charAt(i));
    }
    line.row(0, '─', Ink.FRAME);
    int x = 0;
    for (var button : labels.entrySet()) {
      x = button(line, x, button.getKey(), button.getValue());
    }
    return x;
  }

  static int button(Canvas line, int x, char key, String label) {
    return line.button(x, 0, " " + key, label + " ", KeyPress.of(key));
  }

  private static int width(Map<Character, String> labels) {
    return labels.values().stream().mapToInt(label -> label.length() + 4).sum();
  }
}
