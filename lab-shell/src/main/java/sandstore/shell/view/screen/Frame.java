package sandstore.shell.view.screen;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import sandstore.lab.SidePanel;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.eventtext.EventSentence;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.HeldMessagesView;
import sandstore.lab.view.InvariantSummary;
import sandstore.lab.view.NodeFault;
import sandstore.lab.view.NodeView;
import sandstore.lab.view.SafetySetting;
import sandstore.proto.LinkRule;
import sandstore.shell.view.Moment;
import sandstore.shell.view.NodeSymbol;
import sandstore.shell.view.PartitionSides;
import sandstore.shell.view.View;
import sandstore.shell.view.ViewCatalog;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;
import sandstore.wire.NodeId;

/** The whole screen: the status bar, one view, and the keys. Pure. */
public final class Frame {
  public static final int LEAST_WIDTH = 60;
  static final int LEAST_HEIGHT = 16;

  /** From this width on, words are not abbreviated. */
  private static final int ROOMY = 100;

  private Frame() {}

  /**
   * @param below rows at the bottom that the caller draws, instead of the keys; 0 = none
   */
  public static Canvas draw(
      int width, int height, Moment moment, ViewOptions viewOptions, int below) {
    return draw(width, height, moment, viewOptions, below, SidePanel.NONE);
  }

  /**
   * @param sidePanel the text of a lesson, beside the view
   */
  public static Canvas draw(
      int width,
      int height,
      Moment moment,
      ViewOptions viewOptions,
      int below,
      SidePanel sidePanel) {
    Canvas canvas = new Canvas(Math.max(1, width), Math.max(1, height));
    if (width < LEAST_WIDTH || height < LEAST_HEIGHT) {
      tooSmall(canvas, width, height);
      return canvas;
    }
    top(canvas.part(0, 0, width, 1), moment, viewOptions);
    View view = ViewCatalog.named(viewOptions.view());
    Canvas whole = canvas.part(0, 1, width, height - 1 - Math.max(1, below));
    Canvas body = whole;
    boolean either = !sidePanel.isEmpty() && SplitScreen.either(width, height);
    if (!sidePanel.isEmpty()) {
      SplitScreen.Parts parts = SplitScreen.of(whole, either, viewOptions.swapped());
      SplitScreen.lesson(parts.lesson(), sidePanel, viewOptions);
      body = parts.picture();
    }
    if (body.width() > 0) {
      picture(
          body,
          view,
          moment,
          either ? viewOptions.swapped(false) : viewOptions); // then z swaps view and lesson
    }
    if (viewOptions.help()) {
      ViewHelp.draw(whole, view, viewOptions.helpPage());
    }
    if (below == 0) {
      bottom(canvas.part(0, height - 1, width, 1), view, viewOptions);
    }
    return canvas;
  }

  private static void picture(Canvas body, View view, Moment moment, ViewOptions viewOptions) {
    if (moment.view().topology().isEmpty()) {
      nothing(body, moment.live() || viewOptions.frozen());
    } else {
      view.draw(body, moment, viewOptions);
    }
  }

  private static void tooSmall(Canvas canvas, int width, int height) {
    String says =
        "This terminal is %sx%s; a view needs %sx%s. Make it larger, or press q."
            .formatted(width, height, LEAST_WIDTH, LEAST_HEIGHT);
    int y = 0;
    for (int i = 0; i < says.length() && y < height; i += Math.max(1, width)) {
      canvas.text(0, y++, says.substring(i, Math.min(says.length(), i + width)), Ink.WARN);
    }
  }

  private static void nothing(Canvas body, boolean here) {
    String says = here ? "No cluster is up." : "There are no events of nodes yet.";
    String hint = here ? ":up raft   starts three nodes" : "the recording begins here";
    int y = body.height() / 2;
    body.text((body.width() - says.length()) / 2, y - 1, says, Ink.STRONG);
    body.text((body.width() - hint.length()) / 2, y + 1, hint, Ink.DIM);
  }

  private static void top(Canvas bar, Moment moment, ViewOptions viewOptions) {
    bar.row(0, ' ', Ink.BAR);
    ClusterView view = moment.view();
    String state = state(moment, viewOptions);
    int room = bar.width() - state.length() - 1;
    Canvas left = bar.part(0, 0, room, 1);
    int x =
        left.text(1, 0, view.topology().isEmpty() ? "no cluster" : view.topology(), Ink.BAR_STRONG);
    if (!view.topology().isEmpty()) {
      x =
          left.text(
              x, 0, " " + view.nodes().size() + (bar.width() < ROOMY ? "" : " nodes"), Ink.BAR);
      x = leaders(left, x + 2, view);
      x = view.term() > 0 ? left.text(x + 2, 0, "term " + view.term(), Ink.BAR) : x;
      x = quorum(left, x, view);
      InvariantSummary invariantSummary = InvariantSummary.of(view);
      if (!invariantSummary.text().isEmpty()) {
        x =
            left.text(
                x + 2,
                0,
                invariantSummary.text(),
                invariantSummary.broken() ? Ink.BAR_WARN : Ink.BAR);
      }
      String unsafe = SafetySetting.words(view);
      if (!unsafe.isEmpty()) {
        x = left.text(x + 2, 0, unsafe, Ink.BAR_BAD);
      }
      String faults = faults(view);
      if (faults.isEmpty() && unsafe.isEmpty()) {
        left.text(x + 2, 0, "no faults", Ink.BAR);
      } else if (!faults.isEmpty()) {
        left.fitted(x + 2, 0, "! " + faults, room - x - 2, Ink.BAR_WARN);
      }
    }
    bar.textTo(bar.width() - 1, 0, state, viewOptions.frozen() ? Ink.BAR_WARN : Ink.BAR_STRONG);
  }

  private static int leaders(Canvas bar, int from, ClusterView view) {
    List<NodeView> leaders = view.leaders();
    if (leaders.isEmpty()) {
      return bar.text(from, 0, "no leader", Ink.BAR_WARN);
    }
    int x = from;
    for (NodeView n : leaders) {
      x = bar.text(x, 0, "\u2605 " + n.id(), leaders.size() > 1 ? Ink.BAR_WARN : Ink.BAR_STRONG);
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
    long there = PartitionSides.together(view);
    String of = bar.width() < ROOMY - 20 ? "/" : " of ";
    String words = "quorum " + needed + ": " + there + of + view.voters().size();
    return there >= needed
        ? bar.text(from + 2, 0, words + " \u2714", Ink.BAR)
        : bar.text(from + 2, 0, words + " \u2718", Ink.BAR_WARN);
  }

  private static String state(Moment moment, ViewOptions viewOptions) {
    String as = viewOptions.as().isEmpty() ? "" : "as " + viewOptions.as() + "  ";
    if (!viewOptions.frozen()) {
      return as + (moment.live() ? "\u25cf live " : played(moment));
    }
    long behind = moment.eventTimeline().last() - moment.order();
    String later = behind > 0 ? ", " + behind + " later" : "";
    return as + "\u2016 frozen at e" + moment.order() + later + " ";
  }

  private static String played(Moment moment) {
    EventTimeline timeline = moment.eventTimeline();
    String seconds =
        timeline
            .event(moment.order())
            .map(e -> String.format(Locale.ROOT, "%.1f s, ", moment.seconds(e)))
            .orElse("");
    return "\u25b8 " + seconds + "e" + moment.order() + " of " + timeline.last() + " ";
  }

  /** All faults in a few words; empty without any. */
  public static String faults(ClusterView view) {
    StringJoiner words = new StringJoiner(", ");
    List<List<NodeId>> sides = PartitionSides.of(view);
    if (sides.size() > 1) {
      words.add(
          sides.stream()
              .map(side -> side.stream().map(NodeId::name).collect(joining(",")))
              .collect(joining(" \u2502 ", "partition ", ""))
              .replace("node", ""));
    } else {
      long cuts = view.faults().stream().filter(LinkRule::getCut).count();
      count(words, cuts, "one-way cut");
    }
    count(words, view.faults().stream().filter(r -> r.getDelayMillis() > 0).count(), "slow link");
    count(
        words,
        view.faults().stream().filter(r -> r.getLoss() > 0 && !r.getCut()).count(),
        "lossy link");
    held(words, view.heldMessagesView());
    count(words, view, NodeSymbol.GONE);
    count(words, view, NodeSymbol.PAUSED);
    count(words, view, NodeSymbol.QUARANTINED);
    view.nodeFaults().stream()
        .filter(NodeFault::isFault)
        .forEach(r -> words.add(r.getNode() + " " + NodeFault.disk(r).replace("ok", "clock")));
    return words.toString();
  }

  /** Held messages; if there are none yet, that a rule holds them. */
  private static void held(StringJoiner words, HeldMessagesView heldMessagesView) {
    if (heldMessagesView.held().isEmpty() && !heldMessagesView.rules().isEmpty()) {
      words.add("holding");
    } else if (!heldMessagesView.held().isEmpty()) {
      words.add(heldMessagesView.held().size() + " held");
    }
  }

  private static void count(StringJoiner to, ClusterView view, NodeSymbol nodeSymbol) {
    long nodes = view.nodes().values().stream().filter(n -> NodeSymbol.of(n) == nodeSymbol).count();
    if (nodes > 0) {
      to.add(nodes + " " + nodeSymbol.word);
    }
  }

  private static void count(StringJoiner to, long n, String noun) {
    if (n > 0) {
      to.add(EventSentence.count(n, noun));
    }
  }

  private static void bottom(Canvas bar, View shown, ViewOptions viewOptions) {
    bar.row(0, ' ', Ink.BAR);
    int x = 1;
    if (viewOptions.mode() == ViewOptions.Mode.FILTERING) {
      x = bar.text(x, 0, "filter: ", Ink.BAR);
      x = bar.text(x, 0, viewOptions.filter() + "\u2588", Ink.BAR_STRONG);
      bar.text(x + 2, 0, "Enter keeps it, Esc shows all", Ink.BAR);
      return;
    }
    boolean wide = bar.width() >= ROOMY;
    for (View view : ViewCatalog.ALL) {
      boolean here = view.equals(shown);
      x = bar.text(x, 0, String.valueOf(view.info().number()), Ink.BAR_STRONG);
      String name = wide || here ? view.name() : view.name().substring(0, 3);
      x = bar.text(x + 1, 0, name, here ? Ink.CURSOR : Ink.BAR) + 1;
    }
    String keys =
        ": command  space " + (viewOptions.frozen() ? "live" : "freeze") + "  ? help  q leave";
    if (!wide) {
      keys = ":  space  ?  q";
    }
    String own = shown.info().keys();
    int end = bar.width() - 1 - keys.length();
    if (!own.isEmpty() && x + 2 + own.length() + 2 < end) {
      bar.text(x + 1, 0, "\u2502 " + own.toLowerCase(Locale.ROOT), Ink.BAR);
    }
    bar.text(end, 0, keys, Ink.BAR);
  }
}
