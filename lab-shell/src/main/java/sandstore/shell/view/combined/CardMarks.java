// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import sandstore.lab.card.Card;
import sandstore.lab.card.CardMark;
import sandstore.lab.card.CardPicture;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.ClickTarget;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.draw.Sign;
import sandstore.shell.view.storage.ChunkRow;
import sandstore.shell.view.storage.EntryRow;
import sandstore.wire.NodeId;

/**
 * Finds the rows that a card speaks of, marks them, and reads from a screen which of the marks are
 * visible. {@code marks.js} has the same rules for the page; {@code CardMarksTest} tests both.
 */
public final class CardMarks {
  private static final int ENTRIES_OF_A_FILE = 3;

  /**
   * The cell of the sign carries its marks. So a mark that is cut off or covered does not count as
   * visible.
   */
  private record MarkedCell(List<CardMark> marks) implements ClickTarget {}

  private final List<CardMark> all;

  private final CardPicture picture;
  private final String selectedFile;

  /**
   * Creates it.
   *
   * @param selectedFile its rows stand out in each pane, but have no mark; empty for none
   */
  CardMarks(Card card, String selectedFile) {
    picture = card.picture();
    this.selectedFile = selectedFile;
    all = picture.marks();
  }

  /** The file of the selected object; empty if there is none. */
  String selectedFile() {
    return selectedFile;
  }

  /** Whether the row belongs to the file of the selected object. */
  boolean isRelated(ChunkRow row) {
    return row.file().equals(selectedFile);
  }

  /** Whether the row is one of the newest entries for the file of the selected object. */
  boolean isRelated(EntryRow row, List<EntryRow> log) {
    return !selectedFile.isEmpty() && isAmongNewest(row, log, selectedFile);
  }

  /** The files whose entries or messages are marked. A card must name that part. */
  List<CardMark.OfFile> filesIn(CardPicture.Part part) {
    return ofKind(CardMark.OfFile.class).filter(file -> picture.parts().contains(part)).toList();
  }

  /** The marks of the card that the screen does not show. */
  public static List<CardMark> missing(Canvas screen, Card card) {
    List<CardMark> missing = new ArrayList<>(card.picture().marks());
    for (int y = 0; y < screen.height(); y++) {
      for (int x = 0; x < screen.width(); x++) {
        if (screen.targetAt(x, y) instanceof MarkedCell cell && screen.inkAt(x, y) == Ink.MARK) {
          missing.removeAll(cell.marks);
        }
      }
    }
    return missing;
  }

  /** Draws the sign if there are marks. Call it after {@link Canvas#onClick} for the same cells. */
  static void point(Canvas canvas, int x, int y, List<? extends CardMark> marks) {
    if (!marks.isEmpty()) {
      canvas.put(x, y, Sign.MARK.glyph(), Sign.MARK.ink());
      canvas.part(x, y, 1, 1).onClick(new MarkedCell(List.copyOf(marks)));
    }
  }

  /** The ink for the name of an object. A selected one keeps only the sign of its mark. */
  static Ink ink(boolean selected, List<? extends CardMark> marks, Ink usual) {
    return selected ? Ink.CURSOR : marks.isEmpty() ? usual : Ink.MARK;
  }

  <T extends CardMark> Stream<T> ofKind(Class<T> kind) {
    return all.stream().filter(kind::isInstance).map(kind::cast);
  }

  List<CardMark.OfNode> on(NodeId node) {
    return ofKind(CardMark.OfNode.class).filter(mark -> mark.node().equals(node.name())).toList();
  }

  List<CardMark> on(ChunkRow row) {
    return all.stream()
        .filter(mark ->
            (mark instanceof CardMark.OfFile file && file.path().equals(row.file()))
                || (mark instanceof CardMark.OfChunk chunk
                    && chunk.path().equals(row.file())
                    && row.has(chunk.index())))
        .toList();
  }

  /**
   * If the logs differ at an index, a mark on one node means that node's entry. If the node has
   * none, it means the gap. The mark of a file means its newest entries.
   */
  List<CardMark> on(EntryRow row, List<EntryRow> log) {
    Stream<CardMark.OfEntry> entries =
        ofKind(CardMark.OfEntry.class)
            .filter(mark -> mark.index() == row.first())
            .filter(mark ->
                mark.node().isEmpty()
                    || has(row, mark.node())
                    || log.stream()
                        .noneMatch(
                            other -> other.first() == row.first() && has(other, mark.node())));
    Stream<CardMark.OfFile> files =
        filesIn(CardPicture.Part.LOGS).stream()
            .filter(file -> isAmongNewest(row, log, file.path()));
    return Stream.<CardMark>concat(entries, files).toList();
  }

  private static boolean isAmongNewest(EntryRow row, List<EntryRow> log, String path) {
    return row.names(path)
        && Lists.reverse(log).stream()
            .filter(other -> other.names(path))
            .limit(ENTRIES_OF_A_FILE)
            .anyMatch(row::equals);
  }

  private static boolean has(EntryRow row, String node) {
    return row.cells().keySet().stream().anyMatch(id -> id.name().equals(node));
  }

  /** Gives each marked chunk a row of its own. */
  List<ChunkRow> separate(List<ChunkRow> chunks) {
    List<ChunkRow> rows = chunks;
    for (CardMark.OfChunk mark : ofKind(CardMark.OfChunk.class).toList()) {
      rows =
          rows.stream()
              .flatMap(row ->
                  row.file().equals(mark.path())
                      ? row.splitAt(mark.index()).stream()
                      : Stream.of(row))
              .toList();
    }
    return rows;
  }
}
