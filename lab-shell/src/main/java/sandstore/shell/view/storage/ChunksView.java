package sandstore.shell.view.storage;

import com.google.auto.service.AutoService;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sandstore.lab.eventtext.EventSentence;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.lab.view.SiteText;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.LegendEntry;
import sandstore.shell.view.Moment;
import sandstore.shell.view.View;
import sandstore.shell.view.ViewMemory;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.storage.ChunkMap.Chunk;
import sandstore.shell.view.storage.ChunkMap.Copy;
import sandstore.shell.view.storage.ChunkMap.Upload;
import sandstore.wire.NodeId;

/**
 * Shows the copies of each chunk: a column for each node, a row for consecutive chunks with the
 * same copies.
 */
@AutoService(View.class)
public final class ChunksView implements View {
  private static final int NODE = 9;
  private static final int MIN_LABEL = 18;

  /**
   * A row has its sign in these first cells of a column, so its words can begin in the last column.
   */
  private static final int SIGN = 4;

  private final ViewMemory<ChunkMap> memory = new ViewMemory<>(ChunkMap::new, ChunkMap::add);

  /**
   * Consecutive chunks with the same copies.
   *
   * @param live complete copies, or different fragments, on running nodes
   */
  record Row(Upload upload, int first, int last, Chunk chunk, long live) {
    boolean isCoded() {
      return !chunk.fragments.isEmpty();
    }

    /** How many more nodes may fail; negative if too few are left. */
    long margin() {
      return live - (isCoded() ? upload.redundancy.needed() : 1);
    }

    /** The sign for a node's copy. Until the commit, the events do not say which is a parity. */
    String sign(String node, Copy copy) {
      int fragment = chunk.fragments.getOrDefault(node, 0);
      if (fragment == 0 || copy != Copy.STORED) {
        return String.valueOf(copy.glyph);
      }
      return upload.redundancy.isCoded()
          ? upload.redundancy.label(fragment)
          : Integer.toString(fragment);
    }

    /** Whether nodes can have copies that the events do not show. */
    boolean isPartial() {
      return !upload.seenWritten;
    }

    /** {@code 3 copies}, or {@code 4 of 3+2}. */
    String amount() {
      if (!isCoded()) {
        return live + (live == 1 ? " copy" : " copies");
      }
      return upload.redundancy.isCoded()
          ? live + " of " + upload.redundancy.describe(0)
          : EventSentence.count(live, "fragment");
    }

    String words() {
      return (amountSeen() + " " + remark()).strip();
    }

    String amountSeen() {
      return (isPartial() ? "at least " : "") + amount();
    }

    /** The remark gets a second line if the words are wider than the room beside the signs. */
    int lines(int beside) {
      return remark().isEmpty() || words().length() <= beside ? 1 : 2;
    }

    /** About repair and sharing; empty if there is nothing to say. */
    String remark() {
      return Stream.of(
              chunk.repairing ? "repair queued" : chunk.rebuilt,
              upload.owners.size() > 1 ? "shared by " + upload.owners.size() + " files" : "")
          .filter(text -> !text.isEmpty())
          .collect(Collectors.joining(", "));
    }
  }

  @Override
  public Info info() {
    return new Info(
        "chunks", 4, "which node has which copy; the least safe chunks first", "up down: scroll");
  }

  @Override
  public ViewOptions press(ViewOptions options, KeyPress key, Moment moment) {
    int up = key.rowsUp(1, 20);
    return up == 0 ? options : options.at(0, options.down() - up);
  }

  @Override
  public List<LegendEntry> legend() {
    return List.of(
        new LegendEntry("0..3", "chunks 0 to 3 of the file, which are on the same nodes"),
        new LegendEntry("●", "a complete copy"),
        new LegendEntry(
            "1 2 P Q", "fragments of a coded chunk: data have numbers, parities letters"),
        new LegendEntry("~", "a copy that is being written"),
        new LegendEntry("!", "a damaged copy: its checksum is wrong"),
        new LegendEntry("x", "a copy on a node that does not run"),
        new LegendEntry("○", "deleted: in the node's trash for a while"),
        new LegendEntry("·", "no copy"),
        new LegendEntry("?", "not known: the chunk was stored before the saved events"),
        new LegendEntry("3 copies", "complete copies on nodes that run"),
        new LegendEntry("4 of 3+2", "fragments on nodes that run; any 3 of the 5 give the chunk"),
        new LegendEntry("██░░", "the node's bytes, compared with the fullest node"));
  }

  @Override
  public void draw(Canvas canvas, Moment moment, ViewOptions options) {
    ClusterView view = moment.view();
    Canvas panel = canvas.panel("Chunks");
    int siteRows = view.sites().isEmpty() ? 0 : 2;
    Canvas inside = panel.rows(siteRows, panel.height() - siteRows);
    int nodes = view.nodes().size();
    List<Row> rows = rows(moment);
    int remarks =
        rows.stream()
            .filter(r -> !r.chunk().repairing)
            .mapToInt(r -> r.remark().length() + (r.isPartial() ? "at least ".length() : 0))
            .max()
            .orElse(0);
    int column = Math.max(3, Math.min(NODE, (inside.width() - MIN_LABEL - 9) / Math.max(1, nodes)));
    int label = Math.max(MIN_LABEL, Math.min(44, inside.width() - nodes * column - 10 - remarks));
    List<NodeView> all =
        view.nodesBySite().stream().flatMap(node -> view.node(node).stream()).toList();
    panel.text(0, 0, counts(view), Ink.DIM);
    DiskColumns.draw(inside.rows(1, 4), all, label, column, column == NODE);
    inside.row(5, '─', Ink.FRAME);
    if (siteRows > 0) {
      panel.fitted(
          0,
          1,
          SiteText.lag(view),
          panel.width(),
          view.siteState().lag().getChunks() > 0 ? Ink.WARN : Ink.DIM);
      DiskColumns.frameSites(inside.rows(0, 6), view, label, column);
    }
    int beside = inside.width() - label - nodes * column + Math.max(0, column - SIGN);
    int room = inside.height() - 6;
    int skip = Math.max(0, Math.min(options.down(), firstOfLastPage(rows, room, beside)));
    int y = 6;
    for (Row row : rows.subList(skip, rows.size())) {
      if (y < inside.height()) {
        y += row(inside, y, row, view, label, column);
      }
    }
    long listed =
        rows.stream()
            .filter(r -> !r.upload().removed)
            .mapToLong(r -> r.last() - r.first() + 1)
            .sum();
    long unlisted = view.chunks().orElse(listed) - listed;
    if (unlisted > 0 && !rows.isEmpty() && y < inside.height()) {
      String more =
          "and " + EventSentence.count(unlisted, "chunk") + " stored before the saved events";
      inside.fitted(0, y, more, inside.width(), Ink.DIM);
    }
    if (rows.isEmpty()) {
      String says =
          all.stream().allMatch(n -> n.chunks() == 0)
              ? "nothing is stored yet:   :put README.md"
              : "all chunks were stored before the saved events:   :chunks FILE   shows them";
      inside.fitted(0, 7, says, inside.width(), Ink.DIM);
    }
    String stored =
        rows.stream().anyMatch(Row::isCoded)
            ? "● copy  1 data  P parity  ~ writing  ! corrupt  x dead"
            : "● stored  ~ writing  ! corrupt  x on a dead node";
    canvas.footer(stored + "  ○ trash  · none");
  }

  /** The index of the first row that is seen when the view has scrolled to its end. */
  private static int firstOfLastPage(List<Row> rows, int height, int beside) {
    int first = rows.size();
    for (int left = height; first > 0 && rows.get(first - 1).lines(beside) <= left; first--) {
      left -= rows.get(first - 1).lines(beside);
    }
    return first;
  }

  private static String counts(ClusterView view) {
    StringJoiner counts = new StringJoiner(", ");
    long files = view.files().orElse(-1);
    counts.add(files < 0 ? "files: not known now" : EventSentence.count(files, "file"));
    view.chunks().ifPresent(n -> counts.add(EventSentence.count(n, "chunk")));
    view.underReplicated().ifPresent(n -> counts.add(n + " with too few copies"));
    if (!view.sites().isEmpty()) {
      counts.add(ByteSizes.of(view.siteState().bytes()) + " sent between sites");
    }
    return counts.toString();
  }

  private List<Row> rows(Moment moment) {
    return rows(memory.at(moment).uploads.values(), moment.view());
  }

  /** The least safe chunks come first. */
  static List<Row> rows(Collection<Upload> uploads, ClusterView view) {
    List<Row> rows = new ArrayList<>();
    for (Upload upload : uploads) {
      Row run = null;
      for (Map.Entry<Integer, Chunk> c : upload.chunks.entrySet()) {
        Chunk chunk = c.getValue();
        int position = c.getKey() + upload.shift;
        if (run != null
            && run.last() + 1 == position
            && run.chunk().copies.equals(chunk.copies)
            && run.chunk().fragments.equals(chunk.fragments)
            && run.chunk().rebuilt.equals(chunk.rebuilt)
            && run.chunk().repairing == chunk.repairing) {
          run = new Row(upload, run.first(), position, run.chunk(), run.live());
          rows.set(rows.size() - 1, run);
        } else {
          run = new Row(upload, position, position, chunk, live(view, chunk));
          rows.add(run);
        }
      }
    }
    rows.sort(
        Comparator.comparing((Row r) -> r.upload().removed)
            .thenComparingLong(Row::margin)
            .thenComparingLong(r -> -r.upload().newest)
            .thenComparingInt(Row::first));
    return rows;
  }

  /** Complete copies on running nodes. */
  private static long live(ClusterView view, Chunk chunk) {
    return chunk.copies.entrySet().stream()
        .filter(e -> e.getValue() == Copy.STORED && runs(view, e.getKey()))
        .map(
            e ->
                chunk.fragments.containsKey(e.getKey())
                    ? String.valueOf(chunk.fragments.get(e.getKey()))
                    : e.getKey())
        .distinct()
        .count();
  }

  static boolean runs(ClusterView view, String node) {
    return view.node(new NodeId(node)).map(NodeView::alive).orElse(false);
  }

  /** Returns the number of lines. */
  private static int row(Canvas canvas, int y, Row row, ClusterView view, int label, int column) {
    String chunks = row.first() == row.last() ? "" + row.first() : row.first() + ".." + row.last();
    boolean unsafe = row.margin() < 1 && !row.isPartial();
    Ink ink = row.upload().removed ? Ink.DIM : unsafe ? Ink.WARN : Ink.PLAIN;
    canvas.fitted(0, y, file(row.upload()), label - chunks.length() - 2, ink);
    canvas.textTo(label - 1, y, chunks, Ink.DIM);
    int i = 0;
    for (NodeId node : view.nodesBySite()) {
      Copy copy = row.chunk().copies.get(node.name());
      int x = label + i++ * column + (column == NODE ? 1 : 0);
      if (copy == null) {
        canvas.put(x, y, row.isPartial() ? '?' : '·', Ink.FRAME);
      } else if (copy == Copy.STORED && !runs(view, node.name())) {
        canvas.put(x, y, 'x', Ink.BAD);
      } else {
        canvas.text(x, y, row.sign(node.name(), copy), copy.ink);
      }
    }
    int x = label + view.nodes().size() * column;
    int free = Math.max(0, column - SIGN);
    int beside = canvas.width() - x + free;
    int lines = row.lines(beside);
    String says = lines == 1 ? row.words() : row.amountSeen();
    x -= Math.max(0, Math.min(free, x + says.length() - canvas.width()));
    canvas.fitted(x, y, says, canvas.width() - x, unsafe ? Ink.WARN : Ink.DIM);
    if (lines == 2) {
      canvas.fitted(2, y + 1, row.remark(), canvas.width() - 2, Ink.DIM);
    }
    return lines;
  }

  static String file(Upload upload) {
    return upload.path.isEmpty()
        ? (upload.seenWritten ? "(in no file)" : "(file not known)")
        : upload.path + (upload.removed ? " (an old version)" : "");
  }

  @Override
  public List<String> describe(Moment moment) {
    List<String> lines = new ArrayList<>();
    ClusterView view = moment.view();
    lines.add(counts(view) + ".");
    for (NodeView n : view.nodes().values()) {
      String chunks = EventSentence.count(n.chunks(), "chunk");
      String bytes = ByteSizes.of(n.chunkBytes());
      String corrupt = n.corruptChunks() > 0 ? ", " + n.corruptChunks() + " of them corrupt" : "";
      lines.add("%s has %s, %s%s.".formatted(n.id(), chunks, bytes, corrupt));
    }
    for (Row row : rows(moment).stream().limit(20).toList()) {
      String chunks =
          row.first() == row.last()
              ? "chunk " + row.first()
              : "chunks " + row.first() + " to " + row.last();
      String copies =
          row.isCoded()
              ? EventSentence.count(row.live(), "fragment")
              : row.live() + (row.live() == 1 ? " complete copy" : " complete copies");
      String repair = row.remark().isEmpty() ? "" : ", " + row.remark();
      lines.add(
          "%s, %s: %s%s on running nodes%s."
              .formatted(
                  file(row.upload()), chunks, row.isPartial() ? "at least " : "", copies, repair));
    }
    return lines;
  }
}
