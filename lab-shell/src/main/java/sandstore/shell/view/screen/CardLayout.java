// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.screen;

import com.google.common.primitives.Ints;
import sandstore.lab.card.Card;
import sandstore.shell.view.draw.FrameSize;

/**
 * Divides the screen below the status bar between the picture, a card, and the replies. Pure.
 *
 * <ul>
 *   <li>The card gets its rows first, then the replies, then the picture.
 *   <li>All cards of a usual length begin in the same row.
 * </ul>
 *
 * @param pictured whether there is a picture; without one, the card is at the top
 */
public record CardLayout(FrameSize size, boolean pictured) {
  /** The columns of a card's border, with its margins. */
  static final int BORDER_COLUMNS = 4;

  private static final int WIDEST_CARD = Card.COLUMNS + BORDER_COLUMNS;

  /** Tables in replies are made for this width. */
  private static final int REPLY_COLUMNS = 80;

  private static final FrameSize LEAST_WIDE = new FrameSize(120, 30);
  private static final int USUAL_PICTURE_ROWS = 13;
  private static final int SMALL_PICTURE_ROWS = 11;

  /** A long reply leaves the top sentence and the names of the nodes. */
  private static final int LEAST_PICTURE_ROWS = 3;

  private static final int PICTURE_WITH_ACTIONS_ROWS = 20;
  private static final int LEAST_LOWER_ROWS = 10;

  /** The longest card, and four rows below it. */
  private static final int ROOMY_LOWER_ROWS = Card.ROWS + 6;

  /** Whether the replies are beside the card. */
  boolean isWide() {
    return size.columns() >= LEAST_WIDE.columns() && size.rows() >= LEAST_WIDE.rows();
  }

  /** The width of the card with its border. */
  int cardColumns() {
    return isWide()
        ? Ints.constrainToRange(size.columns() - REPLY_COLUMNS, Frame.LEAST_WIDTH, WIDEST_CARD)
        : size.columns();
  }

  /** The width at which replies are wrapped. */
  public int replyColumns() {
    return isWide() ? size.columns() - cardColumns() - 1 : size.columns();
  }

  /** Whether the picture has room for the actions. Otherwise they take the place of the replies. */
  boolean hasActionsInPicture() {
    return isWide() || size.rows() - 1 - usualLowerRows() >= PICTURE_WITH_ACTIONS_ROWS;
  }

  private int usualLowerRows() {
    return Math.max(
        size.rows() / 3,
        Ints.constrainToRange(
            size.rows() - 1 - USUAL_PICTURE_ROWS, LEAST_LOWER_ROWS, ROOMY_LOWER_ROWS));
  }

  /**
   * How many of these rows can be kept free from the start, so that a card does not move when the
   * learner acts.
   */
  int reserve(int rows) {
    return isWide() ? 0 : Math.min(rows, size.rows() - 1 - SMALL_PICTURE_ROWS);
  }

  /** The rows below the picture, given the rows that the card, the replies and the line want. */
  int lowerRows(int card, int replies, int line) {
    int all = size.rows() - 1;
    int needed = Math.max(usualLowerRows(), card + line + (isWide() ? 0 : Math.min(2, replies)));
    int wanted = (isWide() ? 0 : card) + replies + line;
    return pictured
        ? Math.min(all, Math.max(needed, Math.min(wanted, all - LEAST_PICTURE_ROWS)))
        : all;
  }
}
