// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import java.util.List;
import org.jspecify.annotations.Nullable;
import sandstore.lab.reply.Style;
import sandstore.shell.view.Moment;
import sandstore.shell.view.Selection;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.ViewOptions.Mode;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.events.RecentEvents;

/**
 * Draws the details of the selection, and what has just happened. Its heading carries the timeline.
 * Without a selection or a card, it lists the latest events.
 */
public final class DetailsPane {
  private final Moment moment;
  private final ViewOptions options;
  private final @Nullable Details details;
  private final List<String> news;

  /** Prepares a pane of this width. */
  public DetailsPane(Moment moment, ViewOptions options, int width) {
    this(PictureContent.at(moment, options), width);
  }

  DetailsPane(PictureContent content, int width) {
    moment = content.moment();
    options = content.options();
    Selection selection = content.selection();
    details = selection == null ? null : new SelectionDetails(content).of(selection);
    news = PictureNews.lines(moment, options, width);
  }

  /** The rows that show everything at this width, with the heading. */
  public int rows(int width) {
    return 1
        + (options.mode() == Mode.CONFIRMING
            ? 2
            : news.size() + (details == null ? 0 : details.rows(width)));
  }

  /** Whether it says what has just happened. */
  public boolean hasNews() {
    return !news.isEmpty();
  }

  /** Draws the heading into the first row. */
  public void draw(Canvas pane) {
    boolean lists = details == null && news.isEmpty() && options.card().isEmpty();
    drawHeading(pane, lists);
    Canvas body = pane.rows(1, pane.height() - 1);
    if (options.mode() == Mode.CONFIRMING) {
      body.text(1, 0, "This destroys data. If no intact copy is left, the file is lost.", Ink.BAD);
      body.text(1, 1, "› " + options.interaction().command(), Ink.STRONG);
    } else if (lists) {
      RecentEvents.draw(body, moment);
    } else if (details == null && news.isEmpty()) {
      body.text(1, 0, "Click an object to select it.", Ink.DIM);
    } else if (details == null) {
      Details.drawLines(body, news, Ink.ACCENT);
    } else {
      int free = body.height() - details.rows(pane.width());
      int rows = body.height() - Math.min(news.size(), Math.max(1, free));
      details.draw(body.rows(0, rows));
      Details.drawLines(body.rows(rows, body.height()), news, Ink.ACCENT);
    }
  }

  private void drawHeading(Canvas pane, boolean lists) {
    String title = details != null ? "Details: " + details.subject() : lists ? "Events" : "Details";
    boolean focused = options.pictureHasKeys() && options.selection() instanceof Selection.OfNode;
    int end = PaneHeading.draw(pane, Style.sanitize(title), "", focused);
    int left = Math.max(end + 1, pane.width() / 2);
    TimelineBar.draw(pane.part(left, 0, pane.width() - left, 1), moment, options);
  }
}
