package sandstore.shell.view.screen;

import java.util.Locale;
import java.util.Optional;
import sandstore.lab.card.CardSketch;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.Moment;
import sandstore.shell.view.View;
import sandstore.shell.view.ViewCatalog;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.ViewOptions.Flag;
import sandstore.shell.view.combined.ClockPane;
import sandstore.shell.view.combined.OfferedActions;
import sandstore.shell.view.combined.SketchPicture;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.FrameSize;
import sandstore.shell.view.draw.Ink;

/** The whole screen: the status bar, one view, and the keys. Pure. */
public final class Frame {
  public static final int LEAST_WIDTH = 60;
  public static final int LEAST_HEIGHT = 16;

  /** From this width on, the bottom line has the whole names of the views. */
  private static final int ALL_NAMES = 79;

  private Frame() {}

  /** Whether a view can be drawn in this size. */
  public static boolean fits(FrameSize size) {
    return size.columns() >= LEAST_WIDTH && size.rows() >= LEAST_HEIGHT;
  }

  /**
   * Draws the screen.
   *
   * @param below rows at the bottom that the caller draws, instead of the keys; 0 = none
   */
  public static Canvas draw(FrameSize size, Moment moment, ViewOptions options, int below) {
    int width = size.columns();
    int height = size.rows();
    Canvas canvas = new Canvas(Math.max(1, width), Math.max(1, height));
    if (!fits(size)) {
      tooSmall(canvas, width, height);
      return canvas;
    }
    StatusBar.draw(canvas.part(0, 0, width, 1), moment, options);
    View view = ViewCatalog.named(options.view());
    Canvas whole = canvas.part(0, 1, width, height - 1 - Math.max(1, below));
    Optional<CardSketch> sketch = options.card().picture().sketch();
    if (sketch.isPresent()) {
      SketchPicture.draw(whole, sketch.get());
    } else if (!moment.view().topology().isEmpty()) {
      view.draw(ClockPane.draw(whole, moment, options), moment, options);
    } else if (options.card().isEmpty() && !options.has(Flag.GUIDED)) {
      drawEmpty(whole, moment.live() || options.frozen());
    }
    if (options.help()) {
      ViewHelp.draw(whole, view, options.mode() == ViewOptions.Mode.LEGEND);
    }
    if (options.mode() == ViewOptions.Mode.CHOOSING) {
      BreakpointMenu.draw(whole, new OfferedActions(moment, options).breakpoints());
    }
    if (below == 0) {
      bottom(canvas.part(0, height - 1, width, 1), view, options);
    }
    return canvas;
  }

  private static void tooSmall(Canvas canvas, int width, int height) {
    String says =
        "This terminal is %sx%s; a view needs %sx%s. Make it larger, or press q."
            .formatted(width, height, LEAST_WIDTH, LEAST_HEIGHT);
    int y = 0;
    for (String line : Canvas.wrap(says, Math.max(2, width))) {
      canvas.text(0, y++, line, Ink.WARN);
    }
  }

  private static void drawEmpty(Canvas body, boolean here) {
    String says = here ? "No cluster is up." : "There are no events of nodes yet.";
    String hint = here ? ":up raft   starts three nodes" : "the recording begins here";
    int y = body.height() / 2;
    body.text((body.width() - says.length()) / 2, y - 1, says, Ink.STRONG);
    body.text((body.width() - hint.length()) / 2, y + 1, hint, Ink.DIM);
  }

  private static void bottom(Canvas bar, View shown, ViewOptions options) {
    bar.row(0, ' ', Ink.BAR);
    int x = 1;
    if (options.mode() == ViewOptions.Mode.FILTERING) {
      x = bar.text(x, 0, "filter: ", Ink.BAR);
      x = bar.text(x, 0, options.filter() + "█", Ink.BAR_STRONG);
      bar.text(x + 2, 0, "Enter keeps it, Esc shows all", Ink.BAR);
      return;
    }
    Ink current = StatusBar.highlight(options);
    boolean wide = bar.width() >= ALL_NAMES;
    for (View view : ViewCatalog.ALL) {
      boolean here = view.equals(shown);
      int begin = x;
      x = bar.text(x, 0, String.valueOf(view.info().number()), Ink.BAR_STRONG);
      String name = wide || here ? view.name() : view.name().substring(0, 3);
      x = bar.text(x + 1, 0, name, here ? current : Ink.BAR) + 1;
      bar.part(begin, 0, x - begin, 1)
          .onClick(KeyPress.of(Character.forDigit(view.info().number(), 10)));
    }
    String keys = ": command  space " + (options.frozen() ? "now" : "past") + "  ? help  q leave";
    if (x + keys.length() >= bar.width()) {
      keys = wide ? "? help  q leave" : "? q leave";
    }
    String own = shown.info().keys();
    int end = bar.width() - 1 - keys.length();
    if (!own.isEmpty() && x + 2 + own.length() + 2 < end) {
      bar.text(x + 1, 0, "│ " + own.toLowerCase(Locale.ROOT), Ink.BAR);
    }
    bar.text(end, 0, keys, Ink.BAR);
    for (char key : new char[] {'?', 'q'}) {
      bar.part(end + keys.indexOf(key), 0, keys.length(), 1).onClick(KeyPress.of(key));
    }
  }
}
