package sandstore.shell.view.screen;

import java.util.List;
import java.util.Locale;
import sandstore.lab.SidePanel;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.eventtext.EventSentence;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.InvariantSummary;
import sandstore.lab.view.NodeView;
import sandstore.lab.view.SafetySetting;
import sandstore.shell.view.FaultSummary;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.Moment;
import sandstore.shell.view.PartitionSides;
import sandstore.shell.view.View;
import sandstore.shell.view.ViewCatalog;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.ViewOptions.Flag;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.FrameSize;
import sandstore.shell.view.draw.Ink;

/** The whole screen: the status bar, one view, and the keys. Pure. */
public final class Frame {
  public static final int LEAST_WIDTH = 60;
  public static final int LEAST_HEIGHT = 16;

  /** From this width on, words are not abbreviated. */
  private static final int ROOMY = 100;

  /** From this width on, the bottom line has the whole names of the views. */
  private static final int ALL_NAMES = 79;

  private Frame() {}

  /**
   * Draws the screen.
   *
   * @param below rows at the bottom that the caller draws, instead of the keys; 0 = none
   * @param lesson the text of a lesson, beside the view
   */
  public static Canvas draw(
      FrameSize size, Moment moment, ViewOptions options, int below, SidePanel lesson) {
    int width = size.columns();
    int height = size.rows();
    Canvas canvas = new Canvas(Math.max(1, width), Math.max(1, height));
    if (width < LEAST_WIDTH || height < LEAST_HEIGHT) {
      tooSmall(canvas, width, height);
      return canvas;
    }
    top(canvas.part(0, 0, width, 1), moment, options);
    View view = ViewCatalog.named(options.view());
    Canvas whole = canvas.part(0, 1, width, height - 1 - Math.max(1, below));
    Canvas body = whole;
    boolean either = !lesson.isEmpty() && SplitScreen.fitsOnePaneOnly(width, height);
    if (!lesson.isEmpty()) {
      SplitScreen parts = SplitScreen.of(whole, either, options.has(Flag.SWAPPED));
      LessonPane.draw(parts.lesson(), lesson, options, either);
      body = parts.picture();
    }
    if (moment.view().topology().isEmpty()) {
      drawEmpty(body, moment.live() || options.frozen());
    } else if (body.width() > 0) {
      // If z swaps view and lesson, it does not swap the panes of the view.
      view.draw(body, moment, either ? options.with(Flag.SWAPPED, false) : options);
    }
    if (options.help()) {
      ViewHelp.draw(whole, view, options.mode() == ViewOptions.Mode.LEGEND);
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

  private static void top(Canvas bar, Moment moment, ViewOptions options) {
    bar.row(0, ' ', Ink.BAR);
    ClusterView view = moment.view();
    String state = state(moment, options);
    int room = bar.width() - state.length() - 1;
    Canvas left = bar.part(0, 0, room, 1);
    String topology = view.topology();
    int x = left.text(1, 0, topology.isEmpty() ? "no cluster" : topology, Ink.BAR_STRONG);
    if (!topology.isEmpty()) {
      int size = view.nodes().size();
      String nodes = bar.width() < ROOMY ? String.valueOf(size) : EventSentence.count(size, "node");
      x = left.text(x + 1, 0, nodes, Ink.BAR);
      x = leaders(left, x + 2, view);
      x = view.leaderTerm() > 0 ? left.text(x + 2, 0, "term " + view.leaderTerm(), Ink.BAR) : x;
      x = quorum(left, x, view);
      InvariantSummary invariants = InvariantSummary.of(view);
      if (!invariants.text().isEmpty()) {
        boolean hold = !invariants.broken() && !invariants.unknown();
        x = left.text(x + 2, 0, invariants.text(), hold ? Ink.BAR : Ink.BAR_WARN);
      }
      String unsafe = SafetySetting.words(view);
      if (!unsafe.isEmpty()) {
        x = left.text(x + 2, 0, unsafe, Ink.BAR_BAD);
      }
      String faults = FaultSummary.of(view);
      if (faults.isEmpty() && unsafe.isEmpty() && !options.has(Flag.IN_MEMORY)) {
        left.text(x + 2, 0, "no faults", Ink.BAR);
      } else if (!faults.isEmpty()) {
        left.fitted(x + 2, 0, "! " + faults, room - x - 3, Ink.BAR_WARN);
      }
    }
    bar.textTo(bar.width() - 1, 0, state, options.frozen() ? Ink.BAR_WARN : Ink.BAR_STRONG);
  }

  private static int leaders(Canvas bar, int from, ClusterView view) {
    List<NodeView> leaders = view.leaders();
    if (leaders.isEmpty()) {
      return bar.text(from, 0, "no leader", Ink.BAR_WARN);
    }
    int x = from;
    for (NodeView n : leaders) {
      x = bar.text(x, 0, "★ " + n.id(), leaders.size() > 1 ? Ink.BAR_WARN : Ink.BAR_STRONG);
      if (leaders.size() > 1) {
        x = bar.text(x, 0, " t" + n.term() + " ", Ink.BAR_WARN);
      }
    }
    return x;
  }

  private static int quorum(Canvas bar, int from, ClusterView view) {
    if (view.voters().isEmpty()) {
      return from;
    }
    int needed = PartitionSides.majority(view.voters());
    long there = PartitionSides.votersOnLargestSide(view);
    String of = bar.width() < ROOMY - 20 ? "/" : " of ";
    String words = "quorum " + needed + ": " + there + of + view.voters().size();
    return there >= needed
        ? bar.text(from + 2, 0, words + " ✔", Ink.BAR)
        : bar.text(from + 2, 0, words + " ✘", Ink.BAR_WARN);
  }

  private static String state(Moment moment, ViewOptions options) {
    String as = options.as().isEmpty() ? "" : "as " + options.as() + "  ";
    if (options.has(Flag.IN_MEMORY)) {
      return "in memory ";
    }
    if (!options.frozen()) {
      return as + (moment.live() ? "● live " : played(moment));
    }
    long behind = moment.timeline().last() - moment.order();
    String later = behind > 0 ? "/" + (moment.order() + behind) : "";
    return as + "frozen: event " + moment.order() + later + " ";
  }

  private static String played(Moment moment) {
    EventTimeline timeline = moment.timeline();
    var time = timeline.event(moment.order()).map(moment::seconds);
    String seconds = time.map(s -> String.format(Locale.ROOT, "%.1f s, ", s)).orElse("");
    return "▸ " + seconds + "e" + moment.order() + " of " + timeline.last() + " ";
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
    // In a bar that is reversed itself, a reversed name would not stand out.
    Ink current = options.theme().look(Ink.BAR).reverse() ? Ink.STRONG : Ink.CURSOR;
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
    String keys =
        ": command  space " + (options.frozen() ? "live" : "freeze") + "  ? help  q leave";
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
