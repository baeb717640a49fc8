// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.screen;

import com.google.common.primitives.Ints;
import sandstore.lab.card.Card;
import sandstore.shell.view.Moment;
import sandstore.shell.view.ViewCatalog;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.combined.CombinedView;
import sandstore.shell.view.combined.OfferedActions;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.FrameSize;

/**
 * The whole screen of a lesson or a quiz: the picture, the card, the replies and the command line.
 */
public final class CardScreen {
  private static final int ACTION_ROWS = 4;

  /** If the picture is lower, the menu of the breakpoints covers a part of the card. */
  private static final int MENU_ROWS = 8;

  private final ReplyArea replies;

  /** Kept, because the layout of Markdown is too slow for each frame. */
  private CardBox box = new CardBox(Card.NONE, Frame.LEAST_WIDTH);

  /** The rows of the card that did not fit the terminal, and how many of them are above. */
  private int hiddenRows;

  private int scrolledRows;
  private int top;

  public CardScreen(ReplyArea replies) {
    this.replies = replies;
  }

  /** One frame for printing, with the card of the options if they have one. */
  public static Canvas still(FrameSize size, Moment moment, ViewOptions options) {
    return options.card().isEmpty()
        ? Frame.draw(size, moment, options, 0)
        : new CardScreen(new ReplyArea())
            .draw(new CardLayout(size, true), moment, options, new Canvas(size.columns(), 0));
  }

  /** The first row below the picture in the last frame. */
  public int top() {
    return top;
  }

  /**
   * Scrolls down (1) or up (-1): a card that is higher than the terminal, and otherwise the
   * replies.
   */
  public void scroll(int direction) {
    int next = Ints.constrainToRange(scrolledRows + direction * Card.ROWS, 0, hiddenRows);
    if (next == scrolledRows) {
      replies.scroll(direction);
    }
    scrolledRows = next;
  }

  /**
   * Draws the card of the options.
   *
   * @param line the command line, which gets the last rows
   */
  public Canvas draw(CardLayout layout, Moment moment, ViewOptions options, Canvas line) {
    FrameSize size = layout.size();
    if (!Frame.fits(size)) {
      return Frame.draw(size, moment, options, 0);
    }
    if (!box.isFor(options.card(), layout.cardColumns())) {
      box = new CardBox(options.card(), layout.cardColumns());
      scrolledRows = 0;
    }
    boolean typing = options.mode() == ViewOptions.Mode.COMMANDING;
    boolean actions =
        !typing
            && !layout.hasActionsInPicture()
            && options.view().equals(ViewCatalog.FIRST)
            && showsCluster(moment, options);
    int lineRows = actions ? ACTION_ROWS : line.height();
    int replyRows = actions ? 0 : replies.wantedRows(layout.replyColumns());
    boolean acts =
        options.card().kind() == Card.Kind.TASK || options.card().practice() != Card.Practice.NONE;
    int reserved = acts ? layout.reserve(box.height() + ACTION_ROWS) : 0;
    int lower = Math.max(reserved, layout.lowerRows(box.height(), replyRows, lineRows));
    top = size.rows() - lower;
    Canvas screen =
        Frame.draw(
            size,
            moment,
            options.with(
                ViewOptions.Flag.GUIDED,
                !layout.hasActionsInPicture() || moment.view().topology().isEmpty()),
            lower);

    Canvas text = screen.rows(top, lower - lineRows);
    Canvas card =
        text.part(
            0,
            0,
            layout.cardColumns(),
            Math.min(box.height(), text.height() - (layout.isWide() ? 0 : Math.min(2, replyRows))));
    hiddenRows = box.height() - card.height();
    scrolledRows = Math.min(scrolledRows, hiddenRows);
    boolean longReply = lower > Math.max(reserved, layout.lowerRows(box.height(), 2, lineRows));
    drawCard(
        card,
        new CardKeys(
            options.card(),
            typing,
            showsCluster(moment, options),
            scrolledRows < hiddenRows,
            longReply));
    Canvas bottom = screen.rows(size.rows() - lineRows, lineRows);
    if (actions) {
      CombinedView.drawActions(bottom, moment, options);
    } else {
      replies.draw(
          layout.isWide()
              ? text.part(card.width() + 1, 0, layout.replyColumns(), text.height())
              : text.rows(card.height(), text.height()));
      bottom.copy(line);
    }
    if (options.mode() == ViewOptions.Mode.CHOOSING && top <= MENU_ROWS) {
      BreakpointMenu.draw(
          screen.rows(1, MENU_ROWS), new OfferedActions(moment, options).breakpoints());
    }
    return screen;
  }

  private static boolean showsCluster(Moment moment, ViewOptions options) {
    return !moment.view().nodes().isEmpty() && options.card().picture().sketch().isEmpty();
  }

  private void drawCard(Canvas area, CardKeys keys) {
    if (!keys.card().isEmpty()) {
      box.draw(area, scrolledRows);
      keys.draw(area.rows(area.height() - 1, 1));
    }
  }
}
