// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.screen;

import org.jspecify.annotations.Nullable;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.action.LabAction;
import sandstore.shell.view.draw.ClickTarget;
import sandstore.shell.view.draw.Glyphs;

/**
 * One entry of the line of keys.
 *
 * @param target what a click on it means; null if it cannot be clicked
 */
record KeyButton(String key, String meaning, @Nullable ClickTarget target) {
  /** A button that presses a character's key. */
  static KeyButton of(char key, String meaning) {
    return new KeyButton(key == ' ' ? "space" : String.valueOf(key), meaning, KeyPress.of(key));
  }

  static KeyButton of(LabAction action) {
    return of(action.key(), action.label());
  }

  int width() {
    return Glyphs.width(key + " " + meaning);
  }
}
