package sandstore.lab.eventtext;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import sandstore.lab.reply.TextTable;
import sandstore.lab.view.CopyState;
import sandstore.proto.ChunkRef;
import sandstore.proto.ChunkState;
import sandstore.wire.NodeId;
import sandstore.wire.SiteMap;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.chunk.ChunkRefs;
import sandstore.wire.chunk.Redundancy;
import sandstore.wire.text.English;

/**
 * Draws which nodes have a copy of each chunk. A column is a node. A row is a chunk, or a run of
 * chunks with the same placement.
 */
public final class PlacementPicture {

  /**
   * @param stored the bytes after compression; of a run, their sum
   * @param fragments for each node, the name of its fragment; empty if it has none
   */
  private record Row(
      int first,
      int last,
      long length,
      long stored,
      List<CopyState> marks,
      List<String> fragments) {
    boolean continuesWith(Row next) {
      return next.first == last + 1
          && next.length == length
          && next.marks.equals(marks)
          && next.fragments.equals(fragments);
    }

    String cell(int node) {
      String fragment = fragments.get(node);
      return !fragment.isEmpty() && marks.get(node) == CopyState.STORED
          ? fragment
          : fragment + marks.get(node).glyph;
    }

    /** Says to how much of their size the chunks are compressed; empty if they are not. */
    String compression() {
      long whole = length * (last - first + 1);
      return stored == whole
          ? ""
          : "compressed to " + Math.max(1, Math.round(100.0 * stored / whole)) + " %";
    }
  }

  private PlacementPicture() {}

  /**
   * Draws the table and its legend.
   *
   * @param chunks in the order of the manifest
   * @param nodes the columns
   * @param stored what each node reports about each chunk. An absent node was not asked. An absent
   *     chunk is missing on that node
   */
  public static List<String> draw(
      List<ChunkRef> chunks,
      List<NodeId> nodes,
      Map<NodeId, Map<ChunkKey, ChunkState.Condition>> stored) {
    List<Row> rows = rows(chunks, nodes, stored);
    List<String> lines = new ArrayList<>();
    int names = nodes.stream().mapToInt(n -> n.name().length()).max().orElse(0);
    lines.add(line("chunk", "bytes", nodes.stream().map(NodeId::name).toList(), names));
    Set<CopyState> used = EnumSet.noneOf(CopyState.class);
    for (Row row : rows) {
      IntStream.range(0, nodes.size())
          .filter(n -> row.fragments.get(n).isEmpty() || row.marks.get(n) != CopyState.STORED)
          .forEach(n -> used.add(row.marks.get(n)));
      String range = EventSentence.range(row.first, row.last);
      List<String> cells = new ArrayList<>();
      IntStream.range(0, nodes.size()).forEach(n -> cells.add(row.cell(n)));
      cells.add(row.compression());
      lines.add(line(range, String.valueOf(row.length), cells, names));
    }
    chunks.stream()
        .map(Redundancy::of)
        .filter(Redundancy::isCoded)
        .distinct()
        .forEach(code -> lines.add(legend(code)));
    if (!used.isEmpty()) {
      List<String> legend = used.stream().map(m -> m.glyph + " " + m.legend).toList();
      lines.add(String.join(", ", legend));
    }
    return List.copyOf(lines);
  }

  /**
   * The line above the table: a bracket over the columns of each site. The nodes of a site must be
   * together.
   */
  public static String siteFrames(List<NodeId> nodes, SiteMap sites) {
    int column = nodes.stream().mapToInt(n -> n.name().length()).max().orElse(0) + 2;
    StringBuilder line = new StringBuilder(" ".repeat(24));
    for (String site : nodes.stream().map(sites::siteOf).distinct().toList()) {
      int width =
          column * (int) nodes.stream().filter(node -> sites.siteOf(node).equals(site)).count();
      line.append(TextTable.pad("[" + site, width - 1)).append(']');
    }
    return line.toString();
  }

  /** {@code 1 2 3: data; P Q: parity (in events: 4 5); any 3 rebuild the chunk}. */
  private static String legend(Redundancy code) {
    List<String> names = IntStream.rangeClosed(1, code.nodes(0)).mapToObj(code::label).toList();
    return "%s: data; %s: parity (in events: %s); any %s rebuild the chunk"
        .formatted(
            String.join(" ", names.subList(0, code.data())),
            String.join(" ", names.subList(code.data(), names.size())),
            String.join(
                " ",
                IntStream.rangeClosed(code.data() + 1, names.size())
                    .mapToObj(String::valueOf)
                    .toList()),
            code.data());
  }

  /** The same in words, a line for each row: {@code chunk 0..3, 8 bytes, stored: node1, node2}. */
  public static List<String> describe(
      List<ChunkRef> chunks,
      List<NodeId> nodes,
      Map<NodeId, Map<ChunkKey, ChunkState.Condition>> stored) {
    return rows(chunks, nodes, stored).stream().map(row -> words(row, nodes)).toList();
  }

  private static String words(Row row, List<NodeId> nodes) {
    StringJoiner words = new StringJoiner("; ");
    for (CopyState mark : EnumSet.complementOf(EnumSet.of(CopyState.NONE))) {
      List<String> there =
          nodes.stream()
              .filter(n -> row.marks.get(nodes.indexOf(n)) == mark)
              .map(n ->
                  n.name()
                      + (row.fragments.get(nodes.indexOf(n)).isEmpty()
                          ? ""
                          : " (fragment " + row.fragments.get(nodes.indexOf(n)) + ")"))
              .toList();
      if (!there.isEmpty()) {
        words.add(mark.legend + ": " + String.join(", ", there));
      }
    }
    if (!row.compression().isEmpty()) {
      words.add(row.compression());
    }
    String range = EventSentence.range(row.first, row.last);
    return "chunk " + range + ", " + English.count(row.length, "byte") + ", " + words;
  }

  private static List<Row> rows(
      List<ChunkRef> chunks,
      List<NodeId> nodes,
      Map<NodeId, Map<ChunkKey, ChunkState.Condition>> stored) {
    List<Row> rows = new ArrayList<>();
    for (int index = 0; index < chunks.size(); index++) {
      ChunkRef chunk = chunks.get(index);
      List<CopyState> marks = nodes.stream().map(n -> mark(chunk, n, stored.get(n))).toList();
      List<String> fragments =
          nodes.stream()
              .map(n -> ChunkRefs.idOn(chunk, n.name()).getFragment())
              .map(f -> f == 0 ? "" : Redundancy.of(chunk).label(f))
              .toList();
      Row row =
          new Row(index, index, ChunkRefs.plainLength(chunk), chunk.getLength(), marks, fragments);
      Row above = rows.isEmpty() ? row : rows.get(rows.size() - 1);
      if (above.continuesWith(row)) {
        rows.set(
            rows.size() - 1,
            new Row(above.first, index, above.length, above.stored + row.stored, marks, fragments));
      } else {
        rows.add(row);
      }
    }
    return rows;
  }

  private static CopyState mark(
      ChunkRef chunk, NodeId node, @Nullable Map<ChunkKey, ChunkState.Condition> stored) {
    boolean listed = chunk.getReplicasList().contains(node.name());
    ChunkState.Condition none = ChunkState.Condition.MISSING;
    ChunkState.Condition reported =
        stored == null ? none : stored.getOrDefault(ChunkKey.of(chunk.getId()), none);
    CopyState state =
        CopyState.of(
            reported == ChunkState.Condition.TRASHED ? none : reported, listed, stored != null);
    return state == CopyState.STORED && !listed ? CopyState.EXTRA : state;
  }

  private static String line(String chunk, String bytes, List<String> cells, int width) {
    StringBuilder line = new StringBuilder(TextTable.row("%-12s %10s", chunk, bytes));
    cells.forEach(c -> line.append("  ").append(TextTable.pad(c, width)));
    return line.toString().stripTrailing();
  }
}
