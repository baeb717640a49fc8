// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.screen;

import sandstore.lab.card.Card;
import sandstore.shell.view.combined.CombinedView;
import sandstore.shell.view.draw.FrameSize;

/**
 * Divides the screen below the status bar between the picture and the lower part: the card, the
 * replies, the command line and the line of keys. Pure.
 *
 * <ul>
 *   <li>The card gets its rows first, then the replies, then the picture. The nodes always stay.
 *   <li>All cards of a usual length begin in the same row. A card begins lower only if the picture
 *       needs the rows that would be blank.
 * </ul>
 *
 * @param pictured whether there is a picture; without one, the card is at the top
 */
public record CardLayout(FrameSize size, boolean pictured) {
  /** The columns of a card's border, with its margins. */
  static final int BORDER_COLUMNS = 4;

  private static final int WIDEST_CARD = Card.COLUMNS + BORDER_COLUMNS;

  /** Tables in replies are made for this width, so the replies are never narrower. */
  private static final int REPLY_COLUMNS = 80;

  private static final FrameSize LEAST_WIDE = new FrameSize(Frame.LEAST_WIDTH + REPLY_COLUMNS, 30);

  /** A card of five lines, two rows of replies, the command line and the keys. */
  private static final int LEAST_LOWER_ROWS = 11;

  /** The rows that a reply gets in any case. */
  static final int LEAST_REPLY_ROWS = 2;

  /** Whether the replies are beside the card. */
  boolean isWide() {
    return size.columns() >= LEAST_WIDE.columns() && size.rows() >= LEAST_WIDE.rows();
  }

  /** The width of the card with its border. */
  int cardColumns() {
    return isWide() ? Math.min(size.columns() - REPLY_COLUMNS, WIDEST_CARD) : size.columns();
  }

  /** The width at which replies are wrapped. */
  public int replyColumns() {
    return isWide() ? size.columns() - cardColumns() - 1 : size.columns();
  }

  /** The rows of a card and of the replies or details together. */
  int stacked(int card, int beside) {
    return isWide() ? Math.max(card, beside) : card + beside;
  }

  /** The rows of the lower part that leave the picture so many, but no more than usual. */
  int leaving(int pictureRows) {
    return Math.min(Math.max(LEAST_LOWER_ROWS, size.rows() / 3), size.rows() - 1 - pictureRows);
  }

  /**
   * The rows of the lower part.
   *
   * @param needed for the whole card, even if the nodes lose their rows
   * @param wanted for the whole reply
   */
  int lowerRows(int needed, int wanted) {
    int all = size.rows() - 1;
    int most = all - CombinedView.leastRows(Frame.isTall(size));
    return pictured ? Math.min(all, Math.max(needed, Math.min(wanted, most))) : all;
  }
}
