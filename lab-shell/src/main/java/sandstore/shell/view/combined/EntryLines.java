// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import com.google.common.collect.Iterables;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import sandstore.lab.card.CardMark;
import sandstore.lab.eventtext.OperationName;
import sandstore.lab.view.ClockView;
import sandstore.lab.view.EntryState;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.draw.Sign;
import sandstore.shell.view.storage.EntryRow;
import sandstore.wire.NodeId;

/** Draws log entries, each in one line through the columns of the nodes. */
record EntryLines(PictureContent content, NodeColumns columns) {

  int markedRows() {
    return (int) content.entries().stream().filter(row -> !marksOn(row).isEmpty()).count();
  }

  private List<CardMark> marksOn(EntryRow row) {
    return content.marks().on(row, content.entries());
  }

  private static String nodeOf(CardMark mark) {
    return mark instanceof CardMark.OfEntry entry ? entry.node() : "";
  }

  /** A marked entry comes with the entries that compete with it for its index. */
  private List<EntryRow> shown(int rows) {
    List<EntryRow> all = content.entries();
    Stream<EntryRow> rivals =
        all.stream()
            .filter(row ->
                content
                    .marks()
                    .ofKind(CardMark.OfEntry.class)
                    .anyMatch(mark -> mark.index() == row.first()));
    return VisibleRows.choose(
        all,
        rows,
        Iterables.indexOf(all, row -> row.has(content.selection())),
        this::marksOn,
        Stream.concat(
                Stream.concat(
                    rivals, all.stream().filter(row -> content.marks().isRelated(row, all))),
                VisibleEntries.byPriority(all, Math.max(0, rows), content.selection()))
            .mapToInt(all::lastIndexOf));
  }

  /**
   * Explains a sign only while it is shown. Above other entries, the words would seem to describe
   * those.
   */
  String note(int rows) {
    List<EntryRow> shown = shown(rows);
    if (shown.stream().anyMatch(EntryRow::isRemoved)) {
      return Sign.LOST.before("struck out");
    }
    return shown.stream()
        .filter(row -> row.cells().containsValue(EntryState.WRITTEN))
        .max(Comparator.comparing(EntryRow::diverges))
        .map(row ->
            row.diverges()
                ? Sign.DIFFERS.before("the logs differ")
                : "dashed: not known to be committed")
        .orElse("");
  }

  void draw(Canvas canvas) {
    int y = 0;
    for (EntryRow row : shown(canvas.height())) {
      line(canvas.rows(y++, 1), row);
    }
    if (content.entries().isEmpty()) {
      canvas.text(
          1,
          0,
          content.view().nodeIds(node -> node.lastIndex() > 0).isEmpty()
              ? "the logs are empty"
              : "all entries are in snapshots",
          Ink.DIM);
    }
  }

  private void line(Canvas line, EntryRow row) {
    List<CardMark> marks = marksOn(row);
    List<CardMark> ofRow = marks.stream().filter(mark -> nodeOf(mark).isEmpty()).toList();
    line.onClick(row.id());
    Ink ink =
        row.isRemoved() ? Ink.BAD : row.diverges() ? Ink.WARN : row.byUser() ? Ink.STRONG : Ink.DIM;
    int x = line.text(1, 0, row.indexes() + (row.diverges() ? Sign.DIFFERS.text() : "") + " ", ink);
    line.text(
        x,
        0,
        label(row, columns.label + (columns.width - 6) / 2 - x),
        CardMarks.ink(
            row.has(content.selection()),
            ofRow,
            content.marks().isRelated(row, content.entries()) ? Ink.ACCENT : ink));
    CardMarks.point(line, 0, 0, ofRow);
    String term = (columns.width < 6 ? "" : "t") + row.term();
    for (NodeId node : columns.nodes) {
      int left = columns.middle(node) - (term.length() + 1) / 2;
      EntryState state = row.cells().get(node);
      if (state == null) {
        line.put(columns.middle(node), 0, Sign.NONE.glyph(), Ink.FRAME);
      } else {
        cell(
            line.part(left, 0, term.length() + 2, 1),
            term,
            row.term(),
            state,
            row.byUser() || row.diverges() || !marks.isEmpty());
      }
      List<CardMark> here =
          marks.stream().filter(mark -> nodeOf(mark).equals(node.name())).toList();
      if (!here.isEmpty()) {
        CardMarks.point(line, left - 1, 0, here);
        line.put(left + term.length() + 2, 0, '«', Ink.MARK);
      }
    }
  }

  /** Lessons and steps do not explain the entries that only accompany a write. */
  private String label(EntryRow row, int room) {
    ClockView clock = content.view().clock();
    OperationName label =
        row.label(!clock.showsBookkeeping() && (!content.card().isEmpty() || !clock.isNormal()));
    String full = (label + " " + row.effect()).strip();
    return full.length() <= room ? full : shortened(label, room);
  }

  /** Draws one entry of one log. It is two columns wider than its text. */
  static void cell(Canvas cell, String text, long term, EntryState state, boolean bright) {
    Ink ink = bright ? Ink.term(term) : Ink.DIM;
    switch (state) {
      case COMMITTED -> {
        cell.text(0, 0, bright ? "▐" + text + "▌" : "", ink);
        cell.text(1, 0, text, bright ? Ink.block(term) : ink);
      }
      case WRITTEN -> cell.text(0, 0, "┆" + text + "┆", ink);
      case REMOVED ->
          cell.text(0, 0, Sign.LOST.glyph() + text + Sign.LOST.glyph(), Sign.LOST.ink());
      case COMPACTED -> cell.text(0, 0, "░".repeat(text.length() + 2), Ink.DIM);
    }
  }

  /** Keeps the command whole, and shortens its path. */
  static String shortened(OperationName name, int room) {
    int left = room - name.command().length() - 1;
    return name.target().isEmpty() || left <= 0
        ? Canvas.fit(name.toString(), room)
        : name.command() + " " + Canvas.fitPath(name.target(), left);
  }
}
