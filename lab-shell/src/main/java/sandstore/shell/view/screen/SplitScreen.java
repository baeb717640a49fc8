package sandstore.shell.view.screen;

import sandstore.lab.SidePanel;
import sandstore.shell.view.draw.Canvas;

/**
 * Divides the screen between a view and a lesson. Pure.
 *
 * @param picture for the view
 * @param lesson for the lesson; a single row shows only its checks
 */
public record SplitScreen(Canvas picture, Canvas lesson) {
  /** From this width on, both fit beside each other. */
  private static final int BESIDE = 100;

  private static final int NARROWEST_PANE = 40;
  private static final int WIDEST_PANE = 64;

  /** From this height on, both fit above each other. */
  private static final int ABOVE = 40;

  private static final int LEAST_VIEW = 18;

  /** Whether only one of the two fits on a screen of this size. */
  public static boolean fitsOnePaneOnly(int width, int height) {
    return width < BESIDE && height < ABOVE;
  }

  /**
   * @param either only one of the two fits
   * @param swapped then it is the lesson
   */
  static SplitScreen of(Canvas body, boolean either, boolean swapped) {
    int width = body.width();
    int height = body.height();
    if (width >= BESIDE) {
      int pane = paneWidth(width);
      return new SplitScreen(
          body.part(0, 0, width - pane, height), body.part(width - pane, 0, pane, height));
    }
    if (!either) {
      int picture = Math.max(LEAST_VIEW, height * 45 / 100);
      return new SplitScreen(body.rows(0, picture), body.rows(picture, height - picture));
    }
    return swapped
        ? new SplitScreen(body.part(0, 0, 0, 0), body)
        : new SplitScreen(body.rows(0, height - 1), body.rows(height - 1, 1));
  }

  private static int paneWidth(int width) {
    return Math.max(NARROWEST_PANE, Math.min(WIDEST_PANE, width * 36 / 100));
  }

  /** The columns of the view on a screen of this width. */
  public static int pictureWidth(int width, SidePanel lesson) {
    return lesson.isEmpty() || width < BESIDE ? width : width - paneWidth(width);
  }

  /**
   * The rows of a lesson's text and command line below the picture. On a small screen, they give
   * way to the actions while the learner does not type.
   */
  public static int lessonRows(int height, boolean hasCluster, boolean typing) {
    if (!hasCluster) {
      return height - 1;
    }
    return height >= ABOVE ? height * 2 / 5 : height / 2 - (typing ? 0 : Math.min(4, height / 6));
  }
}
