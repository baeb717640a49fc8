// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import java.util.List;
import sandstore.lab.eventtext.EventSentence;
import sandstore.lab.reply.Style;
import sandstore.shell.view.Moment;
import sandstore.shell.view.Selection;
import sandstore.shell.view.TimeSteps;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.ViewOptions.Flag;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.events.EventList;

/** Says in one sentence what has just happened in the picture. */
final class PictureNews {
  private static final int REACH = 5_000;

  private PictureNews() {}

  /**
   * In the past, the event of that moment. Otherwise the reply to the last action, or else the last
   * step of the clock. May be empty.
   */
  static String of(Moment moment, ViewOptions options) {
    if (options.frozen()) {
      return moment
          .newest(1, REACH, at -> options.has(Flag.ROUTINE) || TimeSteps.isStep(at.event()))
          .stream()
          .findFirst()
          .map(at -> ofEvent(moment, at.order()))
          .orElse("");
    }
    String notice = options.interaction().notice();
    return notice.isEmpty() && !(options.selection() instanceof Selection.OfHeld)
        ? moment.view().clock().sentence()
        : notice;
  }

  /** The event of this order, with its time. */
  static String ofEvent(Moment moment, long order) {
    return moment
        .timeline()
        .event(order)
        .map(at -> EventList.clock(moment, at).strip() + " s: " + EventSentence.of(at.event()))
        .orElse("The lab no longer has this event.");
  }

  /** The same as {@link #of}, in lines for a pane of this width. */
  static List<String> lines(Moment moment, ViewOptions options, int width) {
    String news = Style.sanitize(of(moment, options));
    return news.isEmpty() ? List.of() : Canvas.wrap(news, width - 2);
  }
}
