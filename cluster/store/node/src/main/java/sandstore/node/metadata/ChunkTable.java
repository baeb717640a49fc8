package sandstore.node.metadata;

import com.google.common.collect.Iterators;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ReplicaList;

/**
 * The chunks of all files with their current replicas: path-copying, sorted by name, 24 bytes for
 * each chunk. Many chunks share a replica list, so {@link ReplicaCounts} stores each list once, and
 * a record holds its number.
 */
final class ChunkTable implements Iterable<PlacedChunk> {
  static final ChunkTable EMPTY = new ChunkTable(ChunkPages.empty(3), ReplicaCounts.NONE);

  /**
   * Means "no record". The last long of a record is never -1, because list numbers are not
   * negative.
   */
  private static final long NOWHERE = -1;

  private static final long FREE = (1L << ChunkPages.FREE_BITS) - 1;

  private final ChunkPages pages;
  private final ReplicaCounts replicaCounts;

  private ChunkTable(ChunkPages pages, ReplicaCounts census) {
    this.pages = pages;
    this.replicaCounts = census;
  }

  int size() {
    return pages.size();
  }

  /** How many chunks are on which nodes. */
  ReplicaCounts replicaCounts() {
    return replicaCounts;
  }

  boolean contains(ChunkName name) {
    return pages.contains(name);
  }

  @Nullable PlacedChunk find(ChunkName name) {
    long[] record = pages.find(name);
    return record == null ? null : chunk(record);
  }

  /** Whether a file has the chunk and it is on other nodes than these now, or in another order. */
  boolean hasMoved(ChunkName name, List<NodeId> from) {
    long part = pages.part(name, 2, NOWHERE);
    return part != NOWHERE && !replicaCounts.list((int) part).nodes().equals(from);
  }

  private PlacedChunk chunk(long[] record) {
    ReplicaList list = replicaCounts.list((int) record[2]);
    return new PlacedChunk(
        ChunkPages.name(record),
        (int) (record[1] & FREE),
        (int) (record[2] >>> Integer.SIZE),
        list.redundancy(),
        list.nodes());
  }

  /** Adds the chunk, or replaces the one with the same name. */
  ChunkTable with(PlacedChunk chunk) {
    PlacedChunk before = find(chunk.name());
    ReplicaCounts counted =
        (before == null ? replicaCounts : replicaCounts.minus(before)).plus(chunk);
    long[] record = pages.record(chunk.name());
    record[1] |= chunk.length();
    record[2] = ((long) chunk.crc32c() << Integer.SIZE) | counted.number(chunk);
    return new ChunkTable(pages.with(record), counted);
  }

  /** Removes a chunk that is in the table. */
  ChunkTable without(PlacedChunk chunk) {
    return new ChunkTable(pages.without(chunk.name()), replicaCounts.minus(chunk));
  }

  /** The chunks whose names come after this one, in order. */
  Iterator<PlacedChunk> after(ChunkName name) {
    return Iterators.filter(
        pages.eachFrom(name, this::chunk), chunk -> chunk.name().compareTo(name) > 0);
  }

  /** In order of name. */
  @Override
  public Iterator<PlacedChunk> iterator() {
    return pages.each(this::chunk);
  }
}
