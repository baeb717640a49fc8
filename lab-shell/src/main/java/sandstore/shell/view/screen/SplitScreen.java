package sandstore.shell.view.screen;

import sandstore.lab.SidePanel;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.draw.Canvas;

/** Divides the screen between a view and a lesson. Pure. */
public final class SplitScreen {
  /** From this width on, both fit beside each other. */
  private static final int BESIDE = 100;

  private static final int NARROWEST_PANE = 40;
  private static final int WIDEST_PANE = 64;

  /** From this height on, both fit above each other. */
  private static final int ABOVE = 40;

  private static final int LEAST_VIEW = 18;

  /**
   * Two parts of a canvas.
   *
   * @param picture for the view
   * @param lesson for the lesson; a single row shows only its checks
   */
  record Parts(Canvas picture, Canvas lesson) {}

  private SplitScreen() {}

  /** Whether only one of both fits on a screen of this size. */
  public static boolean either(int width, int height) {
    return width < BESIDE && height < ABOVE;
  }

  /**
   * @param either only one of both fits
   * @param swapped then it is the lesson
   */
  static Parts of(Canvas body, boolean either, boolean swapped) {
    int width = body.width();
    int height = body.height();
    if (width >= BESIDE) {
      int pane = Math.max(NARROWEST_PANE, Math.min(WIDEST_PANE, width * 36 / 100));
      return new Parts(
          body.part(0, 0, width - pane, height), body.part(width - pane, 0, pane, height));
    }
    if (!either) {
      int picture = Math.max(LEAST_VIEW, height * 45 / 100);
      return new Parts(
          body.part(0, 0, width, picture), body.part(0, picture, width, height - picture));
    }
    return swapped
        ? new Parts(body.part(0, 0, 0, 0), body)
        : new Parts(body.part(0, 0, width, height - 1), body.part(0, height - 1, width, 1));
  }

  /** Draws the lesson in its part. */
  static void lesson(Canvas part, SidePanel sidePanel, ViewOptions viewOptions) {
    if (part.height() == 1) {
      LessonPane.strip(part, sidePanel);
    } else {
      LessonPane.draw(part, sidePanel, viewOptions.paneUp());
    }
  }
}
