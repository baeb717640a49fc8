// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.screen;

import sandstore.shell.view.draw.ClickTarget;

/** What the reader can ask of the screen of a card, by a key or a click. */
public enum CardControl implements ClickTarget {
  ONWARD,
  BACK,
  HINT,
  /** Takes the suggested line, without running it. */
  SUGGESTION,
  /** Gives the keys to the picture. */
  PICTURE,
  /** Gives the keys to the command line. */
  LINE,
  SCROLL_UP,
  SCROLL_DOWN;

  /** A click on a choice of the open question. */
  public record AnswerClick(String letter) implements ClickTarget {}
}
