package sandstore.shell.view.storage;

import com.google.auto.service.AutoService;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.LogTerms;
import sandstore.lab.view.NodeView;
import sandstore.proto.EntriesTruncated;
import sandstore.proto.Event.KindCase;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.KeyPress.Key;
import sandstore.shell.view.LegendEntry;
import sandstore.shell.view.Moment;
import sandstore.shell.view.NodeSymbol;
import sandstore.shell.view.View;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;
import sandstore.wire.NodeId;

/**
 * Shows the logs of all nodes: a row for each node, a column for each index. A solid block is an
 * entry that the node knows to be committed. A dashed block is not known to be committed. A crossed
 * block was just removed.
 */
@AutoService(View.class)
public final class LogView implements View {
  private static final long STRUCK_MILLIS = 12_000;
  private static final int STRUCK_REACH = 20_000;
  private static final int LABEL = 20;
  private static final int EXPLANATION = 6;

  @Override
  public Info info() {
    return new Info(
        "log", 2, "every log side by side: term, committed, struck out", "left right h l: entry");
  }

  @Override
  public ViewOptions press(ViewOptions viewOptions, KeyPress keyPress, Moment moment) {
    int by =
        keyPress.is(Key.LEFT) || keyPress.is('h')
            ? 1
            : keyPress.is(Key.RIGHT) || keyPress.is('l') ? -1 : 0;
    by = keyPress.is(Key.PAGE_UP) ? 20 : keyPress.is(Key.PAGE_DOWN) ? -20 : by;
    if (keyPress.is(Key.HOME)) {
      return viewOptions.at(Integer.MAX_VALUE / 2, 0);
    }
    return by == 0
        ? viewOptions
        : viewOptions.at((int) Math.min(span(moment.view()), viewOptions.across() + by), 0);
  }

  private static long span(ClusterView view) {
    return Math.max(0, last(view, Map.of()) - 1);
  }

  private static long last(ClusterView view, Map<NodeId, EntriesTruncated> struck) {
    long last = view.nodes().values().stream().mapToLong(NodeView::lastIndex).max().orElse(0);
    return Math.max(
        last, struck.values().stream().mapToLong(EntriesTruncated::getLast).max().orElse(0));
  }

  @Override
  public List<LegendEntry> legend() {
    return List.of(
        new LegendEntry("\u25901\u258c", "an entry of term 1 that this node knows to be committed"),
        new LegendEntry(
            "\u25061\u2506", "an entry in its log that it does not know to be committed"),
        new LegendEntry(
            "\u25731\u2573", "struck out: the log of a newer leader has another entry there"),
        new LegendEntry("\u2591\u2591\u2591", "inside the node's snapshot, no longer in its log"),
        new LegendEntry("\u00b7", "no entry yet"),
        new LegendEntry("c", "the node knows that entries up to here are committed"),
        new LegendEntry("a", "the node has applied entries up to here"),
        new LegendEntry("m", "the leader knows that this node has entries up to here"),
        new LegendEntry("n", "the leader sends this node this entry next"));
  }

  @Override
  public void draw(Canvas canvas, Moment moment, ViewOptions viewOptions) {
    ClusterView view = moment.view();
    Map<NodeId, EntriesTruncated> struck = struck(moment);
    Canvas inside = canvas.panel("Log");
    int digits = String.valueOf(Math.max(1, view.term())).length();
    long last = last(view, struck);
    int cell = Math.max(digits + 3, String.valueOf(last).length() + 1);
    int columns = Math.max(1, (inside.width() - LABEL) / cell);
    long chosen = Math.max(1, last - Math.min(viewOptions.across(), Math.max(0, last - 1)));
    long end = Math.max(Math.min(chosen + columns / 3, last + 1), Math.min(last + 1, columns));
    long begin = Math.max(1, end - columns + 1);
    Grid grid = new Grid(inside, moment, struck, begin, end, cell, digits, chosen);
    int nodes = Math.max(1, view.nodes().size());
    int room = inside.height() - 2 - EXPLANATION;
    int pitch = Math.max(1, Math.min(4, room / nodes));
    grid.head();
    int y = 1 + (pitch > 2 ? 1 : 0);
    for (NodeView node : view.nodes().values()) {
      if (y < inside.height() - EXPLANATION) {
        grid.row(y, node, pitch > 1);
      }
      y += pitch;
    }
    legend(canvas);
    int top = Math.min(inside.height() - EXPLANATION, y);
    if (top > 1 && last > 0) {
      explain(inside.part(0, top, inside.width(), EXPLANATION), moment, chosen, struck);
    }
  }

  private static void legend(Canvas canvas) {
    String words =
        " \u2590n\u258c committed  \u2506n\u2506 not known to be  \u2573n\u2573 struck out"
            + "  c commit  a applied  m match  n next ";
    if (words.length() + 4 > canvas.width()) {
      words =
          " \u2590 committed  \u2506 not yet  \u2573 struck  c a m n: commit applied match next ";
    }
    canvas.fitted(
        Math.max(2, canvas.width() - words.length() - 2),
        canvas.height() - 1,
        words,
        canvas.width() - 4,
        Ink.DIM);
  }

  /** The entries that each node removed from its log in the last seconds. */
  private static Map<NodeId, EntriesTruncated> struck(Moment moment) {
    Map<NodeId, EntriesTruncated> struck = new HashMap<>();
    int[] seen = {0};
    moment.back(
        STRUCK_MILLIS,
        e -> {
          if (e.event().getKindCase() == KindCase.ENTRIES_TRUNCATED) {
            struck.putIfAbsent(new NodeId(e.event().getNode()), e.event().getEntriesTruncated());
          }
          return ++seen[0] < STRUCK_REACH;
        });
    return struck;
  }

  /** The rows of the logs, for the shown range of indexes. */
  private record Grid(
      Canvas canvas,
      Moment moment,
      Map<NodeId, EntriesTruncated> struck,
      long begin,
      long end,
      int cell,
      int digits,
      long chosen) {

    void head() {
      canvas.text(0, 0, "index", Ink.DIM);
      for (long i = begin; i <= end; i++) {
        boolean here = i == chosen;
        canvas.textTo(at(i) + digits + 2, 0, String.valueOf(i), here ? Ink.CURSOR : Ink.DIM);
      }
    }

    private int at(long index) {
      return LABEL + (int) (index - begin) * cell + cell - digits - 3;
    }

    void row(int y, NodeView n, boolean marks) {
      NodeSymbol nodeSymbol = NodeSymbol.of(n);
      canvas.text(0, y, nodeSymbol.glyph + " " + n.id(), nodeSymbol.ink);
      canvas.fitted(9, y, NodeSymbol.word(n), LABEL - 10, nodeSymbol.ink);
      if (marks) {
        canvas.text(2, y + 1, "term ", Ink.DIM);
        canvas.text(7, y + 1, String.valueOf(n.term()), Ink.term(n.term()));
      }
      EntriesTruncated gone = struck.get(n.id());
      for (long i = begin; i <= end; i++) {
        if (i < n.firstIndex() && i <= n.snapshotIndex()) {
          canvas.text(at(i), y, "\u2591".repeat(digits + 2), Ink.DIM);
        } else if (i <= n.lastIndex() && i >= n.firstIndex()) {
          entry(y, n, i);
        } else if (gone == null || i < gone.getFirst() || i > gone.getLast()) {
          canvas.text(at(i) + 1, y, "\u00b7", Ink.FRAME);
        }
        if (gone != null && i >= gone.getFirst() && i <= gone.getLast()) {
          // below the new entry, if there is one
          boolean again = i <= n.lastIndex();
          if (!again || marks) {
            String term = term(LogTerms.termAt(gone.getTermsList(), i));
            canvas.text(at(i), again ? y + 1 : y, "\u2573" + term + "\u2573", Ink.BAD);
          }
        }
        if (marks) {
          marks(y + 1, n, i);
        }
      }
    }

    private void entry(int y, NodeView n, long i) {
      long term = LogTerms.termAt(n.terms(), i);
      boolean committed = i <= n.commitIndex();
      int x = at(i);
      if (committed) {
        canvas.put(x, y, '\u2590', Ink.term(term));
        canvas.text(x + 1, y, term(term), Ink.block(term));
        canvas.put(x + 1 + digits, y, '\u258c', Ink.term(term));
      } else {
        canvas.text(x, y, "\u2506" + term(term) + "\u2506", Ink.term(term));
      }
    }

    private String term(long term) {
      String text = String.valueOf(term);
      return " ".repeat(Math.max(0, digits - text.length())) + text;
    }

    /**
     * Commit index and applied index; for a follower also the leader's match index and next index.
     */
    private void marks(int y, NodeView n, long i) {
      StringBuilder marks = new StringBuilder();
      marks.append(i == n.commitIndex() ? "c" : "");
      marks.append(i == n.appliedIndex() ? "a" : "");
      Optional<NodeView.Replicator> replicator =
          moment.view().leader().map(l -> l.replicators().get(n.id()));
      replicator.ifPresent(
          r -> {
            marks.append(r.match() == i ? "m" : "");
            marks.append(r.next() == i ? "n" : "");
          });
      int block = digits + 2;
      if (marks.length() > 0 && canvas.cellAt(at(i), y).isBlank()) {
        // Two marks are below both ends of the block, so that they clearly belong to it.
        boolean ends = marks.length() == 2;
        String text = ends ? marks.charAt(0) + " ".repeat(digits) + marks.charAt(1) : marks + "";
        canvas.fitted(at(i) + Math.max(0, (block - text.length()) / 2), y, text, block, Ink.ACCENT);
      }
    }
  }

  private static void explain(
      Canvas canvas, Moment moment, long index, Map<NodeId, EntriesTruncated> struck) {
    int y = 0;
    for (String line : words(moment, index, struck)) {
      canvas.fitted(0, y, line, canvas.width(), y == 0 ? Ink.STRONG : Ink.PLAIN);
      y++;
    }
  }

  /** The entry in sentences. */
  private static List<String> words(
      Moment moment, long index, Map<NodeId, EntriesTruncated> struck) {
    ClusterView view = moment.view();
    Map<Long, List<String>> byTerm = new TreeMap<>();
    List<String> committed = new ArrayList<>();
    List<String> snapshot = new ArrayList<>();
    for (NodeView n : view.nodes().values()) {
      if (index >= n.firstIndex() && index <= n.lastIndex()) {
        byTerm
            .computeIfAbsent(LogTerms.termAt(n.terms(), index), t -> new ArrayList<>())
            .add(n.id().name());
        if (index <= n.commitIndex()) {
          committed.add(n.id().name());
        }
      } else if (index < n.firstIndex() && index <= n.snapshotIndex()) {
        snapshot.add(n.id().name());
      }
    }
    List<String> lines = new ArrayList<>();
    String what =
        EntryText.words(moment, index)
            .orElse(
                committed.isEmpty()
                    ? "its operation is shown when a node applies it"
                    : "one of many that were appended at once, or before the saved events");
    lines.add("Entry " + index + ": " + what);
    byTerm.forEach((term, nodes) -> lines.add("term " + term + " on " + String.join(", ", nodes)));
    if (!snapshot.isEmpty()) {
      lines.add("inside the snapshot of " + String.join(", ", snapshot));
    }
    int voters = view.voters().size();
    lines.add(
        committed.isEmpty()
            ? "no node knows it to be committed"
            : "known to be committed by "
                + (committed.size() == view.nodes().size() && voters > 1
                    ? "all"
                    : String.join(", ", committed)));
    EntryText.client(moment, index).ifPresent(c -> lines.add("it answers " + c));
    struck.forEach(
        (node, gone) -> {
          if (index >= gone.getFirst() && index <= gone.getLast()) {
            String operations = String.join(", ", gone.getOperationsList());
            lines.add(
                "%s struck out its entries %s..%s%s"
                    .formatted(
                        node,
                        gone.getFirst(),
                        gone.getLast(),
                        operations.isEmpty() ? "" : ": " + operations));
          }
        });
    return lines;
  }

  @Override
  public List<String> describe(Moment moment) {
    ClusterView view = moment.view();
    List<String> lines = new ArrayList<>();
    for (NodeView n : view.nodes().values()) {
      String runs =
          n.terms().stream()
              .map(r -> "from " + r.getFirst() + " on of term " + r.getTerm())
              .collect(Collectors.joining(", "));
      String log =
          n.lastIndex() < n.firstIndex()
              ? "an empty log after " + (n.firstIndex() - 1)
              : "entries " + n.firstIndex() + " to " + n.lastIndex() + ", " + runs;
      lines.add(
          "%s has %s; it knows %s to be committed and has applied %s."
              .formatted(n.id(), log, n.commitIndex(), n.appliedIndex()));
    }
    struck(moment)
        .forEach(
            (node, gone) ->
                lines.add(
                    "%s struck out entries %s to %s a moment ago."
                        .formatted(node, gone.getFirst(), gone.getLast())));
    return lines;
  }
}
