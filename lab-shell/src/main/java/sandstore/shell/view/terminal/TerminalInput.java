// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import sandstore.shell.view.KeyPress;

/** What a terminal sends. */
sealed interface TerminalInput {
  /** A key, with the characters that a line editor needs for it. */
  record Keystroke(KeyPress key, String text) implements TerminalInput {}

  /** Esc, and the start of a word that has followed at once. */
  record EscapedWord(String start) implements TerminalInput {}

  /** The left button or the wheel of the mouse, at a cell from 0. */
  record Mouse(Gesture gesture, int x, int y) implements TerminalInput {}

  /** The answer to the question for the background colour. */
  record Background(boolean light) implements TerminalInput {}

  /** What the mouse does. */
  enum Gesture {
    PRESS,
    DRAG,
    RELEASE,
    WHEEL_UP,
    WHEEL_DOWN
  }
}
