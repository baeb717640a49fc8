package sandstore.lab.eventtext;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import sandstore.lab.reply.TextTable;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.EntryState;
import sandstore.lab.view.LogTerms;
import sandstore.lab.view.NodeView;
import sandstore.proto.Role;
import sandstore.proto.TermRun;

/**
 * Draws the logs of all nodes side by side. A row is a node. A column is a range of indexes in
 * which no log begins, ends, changes its term or passes its commit index. Entries that a node does
 * not know to be committed are in parentheses. Entries that only its snapshot holds are {@code
 * snap}.
 */
public final class LogPicture {
  private static final String GAP = "  ";

  private LogPicture() {}

  /**
   * Returns lines of at most {@code width} characters, if possible. {@code ..} replaces the oldest
   * columns when they do not fit.
   */
  public static List<String> draw(ClusterView view, int width) {
    List<NodeView> nodes = List.copyOf(view.nodes().values());
    if (nodes.isEmpty()) {
      return List.of("no nodes");
    }
    List<Long> starts = columnStarts(nodes);
    List<List<String>> columns = new ArrayList<>();
    for (int i = 0; i + 1 < starts.size(); i++) {
      long first = starts.get(i);
      String range = EventSentence.range(first, starts.get(i + 1) - 1);
      columns.add(column(range, nodes, n -> cell(n, first)));
    }
    List<String> names = column("index", nodes, n -> n.id().name());
    List<String> remarks = column("", nodes, LogPicture::remark);
    int room = width - names.get(0).length() - remarks.get(0).length() - "..".length();
    int first = firstThatFits(columns, room);
    List<String> lines = new ArrayList<>();
    for (int row = 0; row < names.size(); row++) {
      StringBuilder line = new StringBuilder(names.get(row)).append(first > 0 ? ".." + GAP : "");
      for (List<String> column : columns.subList(first, columns.size())) {
        line.append(column.get(row));
      }
      lines.add(line.append(remarks.get(row)).toString().stripTrailing());
    }
    if (first > 0) {
      lines.add(".. older entries, which do not fit into this picture");
    }
    if (lines.stream().anyMatch(l -> l.contains("(t"))) {
      lines.add("(t..) not known to be committed there");
    }
    return List.copyOf(lines);
  }

  private static List<Long> columnStarts(List<NodeView> nodes) {
    NavigableSet<Long> starts = new TreeSet<>();
    for (NodeView n : nodes) {
      boolean empty = n.lastIndex() < n.firstIndex();
      if (n.firstIndex() > 1) {
        starts.add(1L);
      }
      if (!empty) {
        starts.add(n.firstIndex());
      }
      n.terms().stream().map(TermRun::getFirst).forEach(starts::add);
      starts.add(n.lastIndex() + 1);
      if (n.commitIndex() >= n.firstIndex() && n.commitIndex() < n.lastIndex()) {
        starts.add(n.commitIndex() + 1);
      }
    }
    return List.copyOf(starts);
  }

  private static String cell(NodeView n, long index) {
    if (index > n.lastIndex()) {
      return "";
    }
    String term = "t" + LogTerms.termAt(n.terms(), index);
    return switch (EntryState.of(n, index).orElse(EntryState.COMPACTED)) {
      case COMMITTED -> term;
      case WRITTEN -> "(" + term + ")";
      case COMPACTED, REMOVED -> "snap";
    };
  }

  private static String remark(NodeView n) {
    if (n.wiped()) {
      return "wiped";
    }
    String who =
        n.alive() && n.role() != Role.ROLE_UNKNOWN
            ? n.role().name().toLowerCase(Locale.ROOT)
            : n.process().name().toLowerCase(Locale.ROOT);
    return who + ", committed " + n.commitIndex() + ", applied " + n.appliedIndex();
  }

  /** A heading and a cell for each node. All have the same width and end in the gap. */
  private static List<String> column(
      String heading, List<NodeView> nodes, Function<NodeView, String> cell) {
    List<String> cells = Stream.concat(Stream.of(heading), nodes.stream().map(cell)).toList();
    int width = cells.stream().mapToInt(String::length).max().orElse(0);
    return cells.stream().map(text -> TextTable.pad(text, width) + GAP).toList();
  }

  /** The newest column is always shown. */
  private static int firstThatFits(List<List<String>> columns, int room) {
    int width = columns.stream().mapToInt(column -> column.get(0).length()).sum();
    int first = 0;
    while (width > room && first < columns.size() - 1) {
      width -= columns.get(first++).get(0).length();
    }
    return first;
  }
}
