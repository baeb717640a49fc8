// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import com.google.common.collect.Iterables;
import com.google.common.collect.Streams;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sandstore.lab.card.CardMark;
import sandstore.lab.view.CopyState;
import sandstore.shell.view.Selection;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.storage.ChunkRow;
import sandstore.shell.view.storage.ChunkRows;
import sandstore.wire.NodeId;
import sandstore.wire.text.English;

/** Draws chunks, each run of them in one line through the columns of the nodes. */
record ChunkLines(PictureContent content, NodeColumns columns) {
  /** From this height on, a list that is cut ends with the number of chunks on each node. */
  private static final int WITH_TOTALS = 4;

  int markedRows() {
    CardMarks marks = content.marks();
    return (int) content.chunks().stream().filter(row -> !marks.on(row).isEmpty()).count();
  }

  /** The words for a heading above so many rows. */
  String note(int room) {
    List<ChunkRow> rows = rows(room);
    StringJoiner note = new StringJoiner(", ");
    // The sides of a split brain have different files.
    if (rows.stream().noneMatch(row -> row.owner() == ChunkRow.Owner.DIVERGED)) {
      content.view().files().ifPresent(count -> note.add(English.count(count, "file")));
    }
    if (content.card().isEmpty()) {
      if (rows.size() > room) {
        note.add(
            "row "
                + Math.max(1, 1 + ChunkRow.find(rows, content.selection()))
                + " of "
                + rows.size());
      }
      return note.toString();
    }
    List<ChunkRow> marked =
        rows.stream().filter(row -> !content.marks().on(row).isEmpty()).toList();
    long unreadable =
        rows.stream()
            .filter(row -> row.isDegraded() && row.copies().margin() < 0)
            .flatMap(row -> row.chunks().stream())
            .distinct()
            .count();
    if (!content.card().asks() && unreadable > 0) {
      note.add(English.count(unreadable, "unreadable chunk"));
    }
    int hidden = rows.size() - listed(rows, room);
    if (hidden > 0) {
      note.add(English.count(hidden, "more row"));
    }
    if (content.card().asks() || marked.stream().map(ChunkRow::summary).distinct().count() != 1) {
      return note.toString();
    }
    return "marked: "
        + marked.get(0).summary()
        + (hidden > 0 ? "; " + English.count(hidden, "more row") : "");
  }

  /** The rows that show all chunks. Beside a card, each chunk has its own. */
  int filledRows() {
    return content.card().isEmpty() ? content.chunks().size() : chunks();
  }

  private int chunks() {
    return content.chunks().stream().mapToInt(row -> row.chunks().size()).sum();
  }

  /**
   * Beside a card, each chunk has a row if there is room. If the rows do not fit, the files that
   * share their chunks have one row.
   */
  private List<ChunkRow> rows(int room) {
    List<ChunkRow> all = content.chunks();
    if (!content.card().isEmpty() && chunks() <= room) {
      return all.stream().flatMap(row -> row.singles().stream()).toList();
    }
    if (content.card().isEmpty() || all.size() <= room) {
      return all;
    }
    int chosen = ChunkRow.find(all, content.selection());
    Predicate<ChunkRow> wanted =
        row -> !content.marks().on(row).isEmpty() || (chosen >= 0 && row.equals(all.get(chosen)));
    Set<List<String>> seen =
        all.stream()
            .filter(wanted)
            .map(ChunkRow::chunks)
            .collect(Collectors.toCollection(HashSet::new));
    return all.stream().filter(row -> wanted.test(row) || seen.add(row.chunks())).toList();
  }

  private int listed(List<ChunkRow> rows, int room) {
    return !content.card().isEmpty()
            && rows.size() > room + 1
            && room >= WITH_TOTALS
            && room > markedRows()
        ? room - 1
        : room;
  }

  void draw(Canvas canvas) {
    List<ChunkRow> rows = rows(canvas.height());
    int room = Math.max(1, listed(rows, canvas.height()));
    int chosen = ChunkRow.find(rows, content.selection());
    CardMarks marks = content.marks();
    int anchor =
        chosen >= 0
            ? chosen
            : Iterables.indexOf(rows, row -> !marks.on(row).isEmpty() || marks.isRelated(row));
    int first = (anchor >= 0 ? anchor : liveliest(rows)) / room * room;
    IntStream rest = IntStream.range(first, rows.size());
    if (!content.card().isEmpty()) {
      rest =
          Streams.concat(
              IntStream.range(0, rows.size())
                  .filter(i -> chosen < 0 && rows.get(i).isDegraded())
                  .boxed()
                  .sorted(Comparator.comparingInt(i -> rows.get(i).copies().margin()))
                  .mapToInt(i -> i),
              rest,
              IntStream.range(0, first).map(i -> first - 1 - i));
    }
    int y = 0;
    Set<CardMark> named = new HashSet<>();
    for (ChunkRow row : VisibleRows.choose(rows, room, chosen, marks::on, rest)) {
      long folded =
          rows.size() >= content.chunks().size()
              ? 0
              : sharers(content.chunks(), row) - sharers(rows, row);
      chunk(
          canvas.rows(y++, 1),
          row,
          folded == 0 ? " #" + row.positions() : " +" + English.count(folded, "file"),
          chosen >= 0 && row.equals(rows.get(chosen)),
          named.addAll(marks.on(row)));
    }
    if (rows.isEmpty()) {
      canvas.text(1, 0, ChunkRows.whyEmpty(content.view()), Ink.DIM);
    }
    totals(canvas.rows(room, 1));
  }

  private static long sharers(List<ChunkRow> rows, ChunkRow row) {
    return rows.stream()
        .filter(
            other -> other.owner() == ChunkRow.Owner.FILE && other.chunks().equals(row.chunks()))
        .count();
  }

  private void totals(Canvas line) {
    line.text(1, 0, "chunks on disk", Ink.DIM);
    content
        .view()
        .nodes()
        .forEach((id, node) -> {
          String count = Long.toString(node.chunks());
          line.text(
              columns.middle(id) - count.length() / 2,
              0,
              count,
              node.alive() ? Ink.PLAIN : Ink.DIM);
        });
  }

  /** The first row of the first file that is damaged or being written; 0 if there is none. */
  private int liveliest(List<ChunkRow> rows) {
    return IntStream.range(0, rows.size())
        .takeWhile(i -> rows.get(i).file().equals(rows.get(0).file()))
        .filter(i -> rows.get(i).isDegraded() || isWritten(rows.get(i)))
        .findFirst()
        .orElse(0);
  }

  /** Of the rows of one mark, only the {@code first} has its name in the mark's colour. */
  private void chunk(Canvas line, ChunkRow row, String place, boolean chosen, boolean first) {
    List<CardMark> marks = content.marks().on(row);
    int end = columns.label + (columns.width - 4) / 2;
    int x =
        line.text(
            1,
            0,
            Canvas.fitPath(row.file(), end - 1 - place.length()),
            CardMarks.ink(
                chosen,
                first ? marks : List.of(),
                content.marks().isRelated(row) ? Ink.ACCENT : row.ink()));
    int free = end - line.text(x, 0, place, Ink.DIM);
    amounts(row)
        .filter(text -> text.length() < free)
        .findFirst()
        .ifPresent(text -> line.textTo(end, 0, text, row.isDegraded() ? Ink.WARN : Ink.DIM));
    line.onClick(SelectionKeys.firstCopy(row, columns.nodes));
    CardMarks.point(line, 0, 0, marks);
    for (NodeId node : columns.nodes) {
      ChunkRow.Cell cell = row.cell(node);
      boolean here =
          chosen
              && content.selection() instanceof Selection.OfChunk chunk
              && chunk.node().equals(node);
      line.part(columns.left(node), 0, columns.width - 1, 1).onClick(row.on(node));
      line.text(
          columns.middle(node) - (here ? 1 : 0),
          0,
          here ? "[" + cell.sign() + "]" : cell.sign(),
          here ? Ink.CURSOR : cell.ink());
    }
  }

  /**
   * The words about the copies, the fullest first. While a question is open, they only count the
   * copies.
   */
  private Stream<String> amounts(ChunkRow row) {
    ChunkRow.Copies copies = row.copies();
    if (content.card().asks() && row.owner() != ChunkRow.Owner.UPLOAD) {
      return Stream.of(Iterables.getLast(copies.amounts()));
    }
    Stream<String> remarks =
        copies.remark().isEmpty() || (row.isDegraded() && !isWritten(row))
            ? Stream.of(row.summary())
            : Stream.of(
                row.summary(), copies.remark(), copies.shared() ? "shared" : copies.remark());
    return Stream.concat(remarks, copies.amounts().stream());
  }

  private boolean isWritten(ChunkRow row) {
    return columns.nodes.stream().anyMatch(node -> row.cell(node).state() == CopyState.WRITING);
  }
}
