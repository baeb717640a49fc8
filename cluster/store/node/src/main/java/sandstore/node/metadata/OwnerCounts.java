// SPDX-License-Identifier: Apache-2.0
package sandstore.node.metadata;

/**
 * How many file versions have each chunk. Only a shared chunk has a record, of 16 bytes. The counts
 * are derived, and not hashed.
 */
final class OwnerCounts {
  static final OwnerCounts NONE = new OwnerCounts(ChunkPages.empty(2));
  private static final long COUNT = (1L << ChunkPages.FREE_BITS) - 1;

  private final ChunkPages pages;

  private OwnerCounts(ChunkPages pages) {
    this.pages = pages;
  }

  /** The owners of a chunk that has at least one. */
  int of(ChunkName name) {
    return (int) (pages.part(name, 1, 1) & COUNT);
  }

  OwnerCounts with(ChunkName name, int owners) {
    if (owners == 1) {
      return new OwnerCounts(pages.without(name));
    }
    long[] record = pages.record(name);
    record[1] |= owners;
    return new OwnerCounts(pages.with(record));
  }
}
