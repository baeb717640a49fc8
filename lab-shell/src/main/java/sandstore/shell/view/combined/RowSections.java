// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Multiset;
import com.google.common.primitives.Ints;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import sandstore.lab.card.CardPicture;
import sandstore.lab.card.CardPicture.Part;
import sandstore.shell.view.Selection;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;

/** Divides the rows below the nodes among the messages, the logs and the chunks. */
final class RowSections {
  /**
   * With fewer rows, the sections have no headings, and a card that names no parts shows only the
   * highlighted one.
   */
  private static final int WITH_HEADINGS = 10;

  /** The most rows for what can happen next. */
  private static final int MAX_NEXT = 12;

  /** The most waiting messages, or rows of a marked file, that take room from other parts. */
  private static final int MAX_CLAIM = 4;

  /** A part with so many rows leaves the others to further parts. */
  private static final int ROOMY_PART = 8;

  private final PictureContent content;
  private final MessagePane arrows;
  private final EntryLines entries;
  private final ChunkLines chunks;

  RowSections(PictureContent content, NodeColumns columns) {
    this.content = content;
    arrows = new MessagePane(content, columns);
    entries = new EntryLines(content, columns);
    chunks = new ChunkLines(content, columns);
  }

  /** The rows that the nodes must leave. */
  int leastRows() {
    return content.card().isEmpty() ? 3 : parts(0).stream().mapToInt(this::claim).sum();
  }

  void draw(Canvas canvas) {
    if (content.options().has(ViewOptions.Flag.IN_MEMORY)) {
      drawWithoutChunks(canvas);
    } else if (content.card().isEmpty()) {
      drawAll(canvas);
    } else {
      drawForCard(canvas);
    }
  }

  /** The heights do not depend on the contents, so nothing moves away under the mouse. */
  private void drawAll(Canvas canvas) {
    int rows = canvas.height();
    boolean headings = rows >= WITH_HEADINGS;
    boolean normal = content.view().clock().isNormal();
    int top = normal ? Math.max(1, rows / 4) : Math.min(MAX_NEXT, (rows + 1) / 2);
    int bottom = normal ? (rows - top) / 2 : headings ? (rows - top) / 3 : 0;
    drawPart(canvas.rows(0, top), Part.MESSAGES, !normal || top > 5);
    drawPart(canvas.rows(top, rows - top - bottom), Part.LOGS, headings);
    drawPart(canvas.rows(rows - bottom, bottom), Part.CHUNKS, headings);
  }

  private void drawWithoutChunks(Canvas canvas) {
    int logs = canvas.height() * 2 / 5;
    int messages = canvas.height() - logs;
    int held = content.view().heldMessages().held().size();
    arrows.draw(
        section(
            canvas.rows(0, messages),
            "Messages",
            held < messages ? "" : held + " are held; the arrow keys scroll",
            true));
    drawPart(canvas.rows(messages, logs), Part.LOGS, true);
  }

  /**
   * Each part gets its marked rows, then the rows that it claims, and then its share of the rest.
   */
  private void drawForCard(Canvas canvas) {
    List<Part> parts = parts(canvas.height());
    int y = 0;
    if (parts.isEmpty()) {
      drawPart(canvas, Part.MESSAGES, canvas.height() > 2);
      return;
    }
    Multiset<Part> heights = EnumMultiset.create(Part.class);
    Multiset<Part> marked = EnumMultiset.create(Part.class);
    Multiset<Part> claim = EnumMultiset.create(Part.class);
    for (Part part : parts) {
      marked.add(part, markedRows(part));
      claim.add(part, claim(part));
    }
    Comparator<Part> neediest =
        Comparator.comparing((Part part) -> heights.count(part) >= marked.count(part))
            .thenComparing(part -> heights.count(part) >= claim.count(part))
            .thenComparing(part -> heights.count(part) >= filledRows(part))
            .thenComparingDouble(part -> heights.count(part) / weight(part));
    while (heights.size() < canvas.height()) {
      heights.add(Collections.min(parts, neediest));
    }
    for (Part part : parts) {
      int height = heights.count(part);
      drawPart(canvas.rows(y, height), part, height > Math.max(2, marked.count(part)));
      y += height;
    }
  }

  /** The parts that the card asks for, that of the selection, and those that fill free rows. */
  private List<Part> parts(int rows) {
    CardPicture picture = content.card().picture();
    boolean onlyFocus =
        picture.parts().isEmpty()
            && rows < WITH_HEADINGS
            && picture.focus().filter(part -> part != Part.NODES).isPresent();
    return Stream.of(Part.MESSAGES, Part.LOGS, Part.CHUNKS)
        .filter(
            part ->
                part == selectedPart()
                    || fillsFreeRows(part, rows)
                    || (onlyFocus
                        ? isFocused(part)
                            || marks(part) > 0
                            || (part == Part.MESSAGES && arrows.waiting() > 0)
                        : picture.shows(part)))
        .toList();
  }

  /**
   * A large picture also shows the messages and the chunks. Beside a question, they could give the
   * answer away.
   */
  private boolean fillsFreeRows(Part part, int rows) {
    long named =
        Stream.of(Part.MESSAGES, Part.LOGS, Part.CHUNKS)
            .filter(content.card().picture()::shows)
            .count();
    return !content.card().asks()
        && rows >= ROOMY_PART * (named + 1)
        && (part == Part.MESSAGES
            || (part == Part.CHUNKS && named == 0 && !content.chunks().isEmpty()));
  }

  private Part selectedPart() {
    Selection selection = content.selection();
    if (selection == null || selection instanceof Selection.OfNode) {
      return Part.NODES;
    }
    return selection instanceof Selection.OfEntry
        ? Part.LOGS
        : selection instanceof Selection.OfChunk ? Part.CHUNKS : Part.MESSAGES;
  }

  private boolean isFocused(Part part) {
    return content.card().picture().focus().equals(Optional.of(part));
  }

  private int marks(Part part) {
    return (int)
        content.card().picture().marks().stream().filter(mark -> mark.part() == part).count();
  }

  private int markedRows(Part part) {
    return switch (part) {
      case MESSAGES -> Math.min(arrows.markedRows(), Math.max(MAX_CLAIM, marks(part)));
      case LOGS -> entries.markedRows();
      default -> Math.min(chunks.markedRows(), Math.max(MAX_CLAIM, marks(part)));
    };
  }

  /** In slow motion, messages come and go too fast to change the layout. */
  private int claim(Part part) {
    int least = content.card().picture().parts().isEmpty() ? 1 : 2;
    if (part == Part.MESSAGES && content.view().clock().isSlow()) {
      return Math.max(MAX_CLAIM, marks(part));
    }
    int waiting = part == Part.MESSAGES ? Math.min(MAX_CLAIM, arrows.waiting() + 1) : 0;
    int ways = part == Part.MESSAGES ? Math.min(MAX_NEXT, arrows.wantedRows()) : 0;
    return Ints.max(
        least,
        waiting,
        markedRows(part),
        ways == 0 ? 0 : ways + (content.view().clock().isNormal() ? 1 : 4));
  }

  /**
   * The rows that a part can fill, with its heading. Messages come and go, so they take any number.
   */
  private int filledRows(Part part) {
    return part == Part.MESSAGES
        ? Integer.MAX_VALUE
        : 1 + Math.max(2, part == Part.LOGS ? content.entries().size() : chunks.chunks());
  }

  private double weight(Part part) {
    boolean quiet =
        part == Part.MESSAGES
            && content.view().clock().isNormal()
            && content.view().heldMessages().rules().isEmpty();
    return (isFocused(part) ? 2 : 1) * (quiet ? 0.6 : 1);
  }

  private void drawPart(Canvas canvas, Part part, boolean withHeading) {
    int rows = canvas.height() - 1;
    if (part == Part.LOGS) {
      entries.draw(section(canvas, "Logs", entries.note(rows), withHeading));
    } else if (part == Part.CHUNKS) {
      chunks.draw(section(canvas, "Chunks", chunks.note(rows), withHeading));
    } else {
      arrows.draw(section(canvas, "Messages", arrows.note(rows), withHeading));
    }
  }

  /** Returns the rows below the heading. */
  private static Canvas section(Canvas canvas, String title, String note, boolean withHeading) {
    if (!withHeading || canvas.height() < 2) {
      return canvas;
    }
    heading(canvas, title, note);
    return canvas.rows(1, canvas.height() - 1);
  }

  static void heading(Canvas canvas, String title, String note) {
    canvas.row(0, '─', Ink.FRAME);
    int x = canvas.text(0, 0, " " + title + " ", Ink.TITLE);
    canvas.textTo(
        canvas.width(),
        0,
        note.isEmpty() ? "" : " " + Canvas.fit(note, canvas.width() - x - 2) + " ",
        Ink.DIM);
  }
}
