// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import com.google.common.collect.Iterables;
import com.google.common.primitives.Ints;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sandstore.lab.SidePanel;
import sandstore.lab.eventtext.EventSentence;
import sandstore.shell.view.Selection;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.network.MessageRow;
import sandstore.shell.view.storage.ChunkRow;
import sandstore.shell.view.storage.ChunkRows;
import sandstore.shell.view.storage.EntryRow;
import sandstore.wire.NodeId;

/** Draws the messages, the logs and the chunks in the columns below the nodes. */
record RowSections(PictureContent content, NodeColumns columns) {
  /** With fewer rows, only the highlighted section has a heading. */
  private static final int WITH_HEADINGS = 10;

  /** With so many rows, each hop of a chain has its own arrow. */
  private static final int HOPS = 3;

  /** The most rows for what can happen next. */
  private static final int MAX_NEXT = 12;

  /** The heights do not depend on the contents, so nothing moves away under the mouse. */
  void draw(Canvas canvas) {
    SidePanel.Focus focus = content.options().interaction().focus();
    int rows = canvas.height();
    if (content.options().has(ViewOptions.Flag.IN_MEMORY)) {
      drawWithoutChunks(canvas);
      return;
    }
    boolean headings = rows >= WITH_HEADINGS;
    int small = Math.max(1, rows / 4);
    int messages = focus == SidePanel.Focus.MESSAGES ? rows - 2 * small : small;
    int chunks =
        switch (focus) {
          case CHUNKS -> rows - 2 * small;
          case MESSAGES, LOGS -> small;
          default -> (rows - messages) / 2;
        };
    if (content.view().clock().isNormal()) {
      messages(
          section(
              canvas.rows(0, messages),
              "Messages",
              "without heartbeats",
              messages > HOPS + 2,
              focus == SidePanel.Focus.MESSAGES));
    } else {
      if (focus != SidePanel.Focus.CHUNKS) {
        messages = Math.min(MAX_NEXT, (rows + 1) / 2);
        chunks = headings ? (rows - messages) / 3 : 0;
      }
      next(canvas.rows(0, messages), focus == SidePanel.Focus.MESSAGES);
    }
    int logs = rows - messages - chunks;
    logs(
        section(
            canvas.rows(messages, logs),
            "Logs",
            logLegend(logs - 1),
            headings,
            focus == SidePanel.Focus.LOGS));
    String files =
        content.view().files().stream()
            .mapToObj(count -> EventSentence.count(count, "file"))
            .findAny()
            .orElse("");
    String more =
        content.chunks().size() < chunks
            ? ""
            : (files.isEmpty() ? "" : ", ")
                + "row "
                + Math.max(1, 1 + ChunkRow.find(content.chunks(), content.selection()))
                + " of "
                + content.chunks().size();
    chunks(
        section(
            canvas.rows(messages + logs, chunks),
            "Chunks",
            files + more,
            headings,
            focus == SidePanel.Focus.CHUNKS));
  }

  /**
   * Explains a sign only while it is shown. Above other entries, the words would seem to describe
   * those.
   */
  private String logLegend(int rows) {
    List<EntryRow> shown =
        VisibleEntries.choose(content.entries(), Math.max(0, rows), content.selection());
    if (shown.stream().anyMatch(EntryRow::isRemoved)) {
      return "╳ struck out";
    }
    return shown.stream()
        .filter(row -> row.cells().containsValue(EntryRow.State.WRITTEN))
        .max(Comparator.comparing(EntryRow::diverges))
        .map(row -> row.diverges() ? "≠ the logs differ" : "dashed: not known to be committed")
        .orElse("");
  }

  /** Returns the rows below the heading. */
  private static Canvas section(
      Canvas canvas, String title, String note, boolean withHeading, boolean focused) {
    if ((!withHeading && !focused) || canvas.height() < 2) {
      return canvas;
    }
    heading(canvas, title, note, focused);
    for (int y = 1; focused && y < canvas.height(); y++) {
      canvas.put(0, y, '┃', Ink.TITLE);
    }
    return canvas.rows(1, canvas.height() - 1);
  }

  static void heading(Canvas canvas, String title, String note, boolean focused) {
    canvas.row(0, '─', focused ? Ink.TITLE : Ink.FRAME);
    canvas.text(0, 0, (focused ? "▶ " : " ") + title + " ", focused ? Ink.CURSOR : Ink.TITLE);
    canvas.textTo(canvas.width(), 0, note.isEmpty() ? "" : " " + note + " ", Ink.DIM);
  }

  private void drawWithoutChunks(Canvas canvas) {
    int logs = canvas.height() * 2 / 5;
    int messages = canvas.height() - logs;
    int held = content.view().heldMessages().held().size();
    messages(
        section(
            canvas.rows(0, messages),
            "Messages",
            held < messages ? "" : held + " are held; the arrow keys scroll",
            true,
            false));
    logs(section(canvas.rows(messages, logs), "Logs", logLegend(logs - 1), true, false));
  }

  /** The client's progress and the faulty links stand above the list, if it has room. */
  private void next(Canvas canvas, boolean focused) {
    int y = 0;
    int spare =
        Math.max(
            content.selection() instanceof Selection.OfLink ? 1 : 0, (canvas.height() - 4) / 2);
    for (MessageRow link : Iterables.limit(content.links(), spare)) {
      arrow(canvas.rows(y++, 1), link);
    }
    if (y < spare) {
      canvas.fitted(1, y++, content.client().steps(), canvas.width() - 1, content.client().ink());
    }
    NextRows next = new NextRows(content, columns);
    Canvas list = canvas.rows(y, canvas.height() - y);
    next.draw(section(list, next.title(), next.note(list.height() - 1), true, focused));
  }

  private void messages(Canvas canvas) {
    List<MessageRow> links = content.links();
    List<MessageRow> all = content.messages();
    int y = 0;
    if (!content.client().steps().isEmpty()
        && (canvas.height() > 2 || links.size() + all.size() < canvas.height())) {
      canvas.fitted(1, y++, content.client().steps(), canvas.width() - 1, content.client().ink());
    }
    int forLinks =
        all.isEmpty()
            ? canvas.height() - y
            : Math.max(
                content.selection() instanceof Selection.OfLink ? 1 : 0,
                (canvas.height() - y + 1) / 3);
    for (MessageRow link : Iterables.limit(links, forLinks)) {
      arrow(canvas.rows(y++, 1), link);
    }
    int room = Math.max(1, canvas.height() - y);
    if (room >= HOPS) {
      all = all.stream().flatMap(row -> row.hops().stream()).toList();
    }
    int chosen = Iterables.indexOf(all, row -> row.id().equals(content.selection()));
    int first = content.view().heldMessages().held().isEmpty() ? Math.max(0, all.size() - room) : 0;
    if (chosen >= 0) {
      first = Ints.constrainToRange(first, chosen - room + 1, chosen);
    }
    for (MessageRow message : all.subList(first, Math.min(all.size(), first + room))) {
      arrow(canvas.rows(y++, 1), message);
    }
  }

  private void arrow(Canvas line, MessageRow row) {
    line.onClick(row.id());
    line.fitted(
        1,
        0,
        row.label(),
        columns.label - 3,
        row.id().equals(content.selection()) ? Ink.CURSOR : row.ink());
    int from = columns.middle(row.from());
    for (NodeId node : row.heads().keySet()) {
      int to = columns.middle(node);
      line.part(Math.min(from, to), 0, Math.abs(to - from), 1)
          .row(0, row.id() instanceof Selection.OfMessage ? '─' : '┄', row.ink());
    }
    row.heads()
        .forEach(
            (node, word) -> {
              int to = columns.middle(node);
              String text =
                  word.isEmpty() || columns.width < 6
                      ? ""
                      : " " + Canvas.fit(word, columns.width - 3) + " ";
              String head = row.failedAt(node) ? "╳" : to > from ? "▶" : "◀";
              if (to > from && to - from <= text.length()) {
                line.text(to, 0, head + (row.heads().size() == 1 ? text : ""), row.ink());
              } else if (to > from) {
                line.textTo(to + 1, 0, text + head, row.ink());
              } else {
                line.text(to, 0, head + text, row.ink());
              }
            });
    line.put(from, 0, '●', row.ink());
  }

  private void logs(Canvas canvas) {
    int y = 0;
    for (EntryRow row :
        VisibleEntries.choose(content.entries(), canvas.height(), content.selection())) {
      Canvas line = canvas.rows(y++, 1);
      line.onClick(row.id());
      Ink ink =
          row.isRemoved()
              ? Ink.BAD
              : row.diverges() ? Ink.WARN : row.byUser() ? Ink.STRONG : Ink.DIM;
      int x = line.text(1, 0, row.indexes() + (row.diverges() ? "≠" : "") + " ", ink);
      line.text(
          x,
          0,
          shortened(row.label(), columns.label + (columns.width - 6) / 2 - x),
          row.has(content.selection()) ? Ink.CURSOR : ink);
      for (NodeId node : columns.nodes) {
        entry(line, columns.middle(node), row, row.cells().get(node));
      }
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

  /** Keeps the command whole, and shortens its path. */
  static String shortened(String label, int room) {
    int path = label.indexOf(' ', label.startsWith("S3 ") ? 3 : 0) + 1;
    return path == 0 || path >= room
        ? Canvas.fit(label, room)
        : label.substring(0, path) + Canvas.fitPath(label.substring(path), room - path);
  }

  private void entry(Canvas line, int middle, EntryRow row, EntryRow.@Nullable State state) {
    String term = (columns.width < 6 ? "" : "t") + row.term();
    int x = middle - (term.length() + 1) / 2;
    boolean bright = row.byUser() || row.diverges();
    Ink ink = bright ? Ink.term(row.term()) : Ink.DIM;
    if (state == null) {
      line.put(middle, 0, '·', Ink.FRAME);
      return;
    }
    switch (state) {
      case COMMITTED -> {
        line.text(x, 0, bright ? "▐" + term + "▌" : "", ink);
        line.text(x + 1, 0, term, bright ? Ink.block(row.term()) : ink);
      }
      case WRITTEN -> line.text(x, 0, "┆" + term + "┆", ink);
      case REMOVED -> line.text(x, 0, "╳" + term + "╳", Ink.BAD);
      case COMPACTED -> line.text(x, 0, "░".repeat(term.length() + 2), Ink.DIM);
    }
  }

  private void chunks(Canvas canvas) {
    List<ChunkRow> rows = content.chunks();
    int room = Math.max(1, canvas.height());
    int chosen = ChunkRow.find(rows, content.selection());
    int first = (chosen >= 0 ? chosen : liveliest(rows)) / room * room;
    for (int i = first; i < Math.min(rows.size(), first + room); i++) {
      chunk(canvas.rows(i - first, 1), rows.get(i), i == chosen);
    }
    if (rows.isEmpty()) {
      canvas.text(1, 0, ChunkRows.whyEmpty(content.view()), Ink.DIM);
    }
  }

  /** The first row of the first file that is damaged or being written; 0 if there is none. */
  private int liveliest(List<ChunkRow> rows) {
    return IntStream.range(0, rows.size())
        .takeWhile(i -> rows.get(i).file().equals(rows.get(0).file()))
        .filter(i -> rows.get(i).isDegraded() || isWritten(rows.get(i)))
        .findFirst()
        .orElse(0);
  }

  private void chunk(Canvas line, ChunkRow row, boolean chosen) {
    String place = " #" + row.positions();
    int end = columns.label + (columns.width - 4) / 2;
    int x =
        line.text(
            1,
            0,
            Canvas.fitPath(row.file(), end - 1 - place.length()),
            chosen ? Ink.CURSOR : row.ink());
    int free = end - line.text(x, 0, place, Ink.DIM);
    String brief =
        row.copies().remark().isEmpty() || (row.isDegraded() && !isWritten(row))
            ? row.copies().amount()
            : row.copies().remark();
    Stream.of(row.summary(), brief, row.copies().amount(), row.copies().briefAmount())
        .filter(text -> text.length() < free)
        .findFirst()
        .ifPresent(text -> line.textTo(end, 0, text, row.isDegraded() ? Ink.WARN : Ink.DIM));
    line.onClick(SelectionKeys.firstCopy(row, columns.nodes));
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
          here ? Ink.CURSOR : cell.state().ink);
    }
  }

  private boolean isWritten(ChunkRow row) {
    return columns.nodes.stream()
        .anyMatch(node -> row.cell(node).state() == ChunkRow.State.WRITING);
  }
}
