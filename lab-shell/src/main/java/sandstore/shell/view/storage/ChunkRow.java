// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.storage;

import com.google.common.collect.Iterables;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sandstore.lab.view.CopyState;
import sandstore.shell.view.Selection;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.draw.Sign;
import sandstore.wire.NodeId;

/**
 * Consecutive chunks of one file that have the same copies.
 *
 * @param file its path, or what the chunks are if no current file has them
 * @param first the position of the first chunk in the file
 * @param chunks their names
 */
public record ChunkRow(String file, Owner owner, int first, List<String> chunks, Copies copies) {
  /** What the chunks belong to, in the order of the rows. */
  public enum Owner {
    UPLOAD,
    /** A file of only one side of a split brain. */
    DIVERGED,
    FILE,
    OLDER_VERSION,
    NONE
  }

  /** One cell. The sign of a stored fragment is its number or letter. */
  public record Cell(CopyState state, String sign) {
    static Cell of(CopyState state) {
      return new Cell(state, String.valueOf(state.glyph));
    }

    public Ink ink() {
      return switch (state) {
        case STORED, EXTRA -> Sign.COPY.ink();
        case WRITING -> Sign.OPEN.ink();
        case CORRUPT -> Sign.DAMAGED.ink();
        case OFFLINE -> Sign.UNAVAILABLE.ink();
        case MISSING -> Sign.LOST.ink();
        case TRASHED -> Sign.TRASH.ink();
        case UNKNOWN -> Sign.UNKNOWN.ink();
        case NONE -> Ink.FRAME;
      };
    }
  }

  /**
   * Where a chunk is.
   *
   * @param live how many copies, or different fragments, count
   * @param code {@code 4 of 3+2}; empty for whole copies
   * @param margin how many more nodes may fail; negative if too few are left
   * @param tooFew whether fewer copies count than the chunk should have
   * @param amounts the copies that count, in ever fewer words: {@code 2 of 3 copies}, {@code 2 of
   *     3}
   * @param shared whether several files have the chunk
   * @param remark about copies that do not count, repair and sharing; may be empty
   */
  public record Copies(
      Map<NodeId, Cell> cells,
      int live,
      String code,
      int margin,
      boolean tooFew,
      List<String> amounts,
      boolean shared,
      String remark) {
    public String amount() {
      return amounts.get(0);
    }
  }

  public Cell cell(NodeId node) {
    return copies.cells.getOrDefault(node, Cell.of(CopyState.NONE));
  }

  /** Whether a file lacks a copy that it should have. */
  public boolean isDegraded() {
    return owner == Owner.FILE
        && (copies.tooFew
            || copies.cells.values().stream()
                .anyMatch(cell ->
                    cell.state == CopyState.CORRUPT
                        || cell.state == CopyState.WRITING
                        || cell.state == CopyState.MISSING));
  }

  public Ink ink() {
    return isDegraded() || owner == Owner.UPLOAD || owner == Owner.DIVERGED
        ? Ink.WARN
        : owner == Owner.FILE ? Ink.PLAIN : Ink.DIM;
  }

  /** {@code 3}, or {@code 0..3}. */
  public String positions() {
    return chunks.size() == 1
        ? Integer.toString(first)
        : first + ".." + (first + chunks.size() - 1);
  }

  /** Whether the chunk at this position of the file is in this row. */
  public boolean has(int position) {
    return position >= first && position < first + chunks.size();
  }

  /** Divides this row, so that the chunk at a position has a row of its own. */
  public List<ChunkRow> splitAt(int position) {
    int at = position - first;
    return !has(position)
        ? List.of(this)
        : Stream.of(range(0, at), range(at, at + 1), range(at + 1, chunks.size()))
            .filter(row -> !row.chunks.isEmpty())
            .toList();
  }

  /** One row for each chunk. */
  public List<ChunkRow> singles() {
    return IntStream.range(0, chunks.size()).mapToObj(i -> range(i, i + 1)).toList();
  }

  private ChunkRow range(int from, int to) {
    return new ChunkRow(file, owner, first + from, chunks.subList(from, to), copies);
  }

  /** Selects the first of the chunks on a node. */
  public Selection.OfChunk on(NodeId node) {
    return new Selection.OfChunk(file, chunks.get(0), node);
  }

  /** The amount and the remark. */
  public String summary() {
    return copies.amount() + (copies.remark.isEmpty() ? "" : ", " + copies.remark);
  }

  /** Describes a selected chunk of this row. */
  public String describe(Selection.OfChunk chosen) {
    return "Chunk %s of %s: %s. %s %s."
        .formatted(
            first + chunks.indexOf(chosen.chunk()),
            file,
            summary(),
            chosen.node(),
            cell(chosen.node()).state.predicate);
  }

  /**
   * The position of the row that has the selected chunk, also after a rename; -1 if there is none.
   */
  public static int find(List<ChunkRow> rows, @Nullable Selection selection) {
    if (!(selection instanceof Selection.OfChunk chosen)) {
      return -1;
    }
    int exact =
        Iterables.indexOf(
            rows, row -> row.file.equals(chosen.file()) && row.chunks.contains(chosen.chunk()));
    return exact >= 0 ? exact : Iterables.indexOf(rows, row -> row.chunks.contains(chosen.chunk()));
  }
}
