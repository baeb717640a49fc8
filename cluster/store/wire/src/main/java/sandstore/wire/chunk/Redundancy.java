// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.chunk;

import sandstore.proto.ChunkRef;
import sandstore.proto.Failure;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.text.English;

/**
 * How a chunk survives failures: it is stored on {@code data + parity} nodes, and any {@code data}
 * of them give it back. Three whole copies are 1+2.
 *
 * @param data 2 to 10 for an erasure code; 1 for whole copies; 0 for the cluster's number of copies
 * @param parity 1 to 4 for an erasure code; 0 to 14 for copies
 */
public record Redundancy(int data, int parity) {
  public static final Redundancy DEFAULT = new Redundancy(0, 0);
  public static final int MAX_DATA = 10;
  public static final int MAX_PARITY = 4;
  public static final int MAX_COPIES = 15;

  /** Smaller fragments would cost more in files and calls than they save. */
  private static final int MIN_FRAGMENT_BYTES = 64 << 10;

  /** Throws a {@link DefiniteFailure} with BAD_REQUEST if a number is out of range. */
  public Redundancy {
    boolean valid =
        switch (data) {
          case 0 -> parity == 0;
          case 1 -> parity >= 0 && parity < MAX_COPIES;
          default -> data > 1 && data <= MAX_DATA && parity >= 1 && parity <= MAX_PARITY;
        };
    if (!valid) {
      throw new DefiniteFailure(
          Failure.Code.BAD_REQUEST,
          "a chunk has 1 to 15 copies, or a code from 2+1 to 10+4, not " + data + "+" + parity);
    }
  }

  public static Redundancy of(int data, int parity) {
    return data == 0 && parity == 0 ? DEFAULT : new Redundancy(data, parity);
  }

  public static Redundancy of(ChunkRef chunk) {
    return of(chunk.getData(), chunk.getParity());
  }

  public static Redundancy copies(int count) {
    return new Redundancy(1, count - 1);
  }

  public boolean isDefault() {
    return data == 0;
  }

  public boolean isCoded() {
    return data > 1;
  }

  /** How many nodes must be left to read a chunk. */
  public int needed() {
    return Math.max(1, data);
  }

  /**
   * On how many nodes a new chunk must be at its commit.
   *
   * @param minReplicas the cluster's minimum for copies, 1 or more
   */
  public int neededToCommit(int minReplicas) {
    return isCoded() ? data + 1 : Math.min(minReplicas, nodes(minReplicas));
  }

  /** How many nodes should have a copy or fragment, in a cluster with this default. */
  public int nodes(int defaultCopies) {
    return isDefault() ? defaultCopies : data + parity;
  }

  /** The bytes of the smallest chunk that is coded. */
  public int minCodedBytes() {
    return data * MIN_FRAGMENT_BYTES;
  }

  /** A chunk that is too small to code gets as many copies as survive the same failures. */
  public Redundancy forLength(long bytes) {
    return isCoded() && bytes < minCodedBytes() ? new Redundancy(1, parity) : this;
  }

  /** The bytes that one node stores of a chunk. Zeros pad the last data fragment. */
  public int bytesOnNode(long chunkBytes) {
    return (int) ((chunkBytes + needed() - 1) / needed());
  }

  /** The name of a fragment (from 1): the data are numbers, the parities are P, Q, R and S. */
  public String label(int fragment) {
    return fragment <= data
        ? Integer.toString(fragment)
        : Character.toString('P' + fragment - data - 1);
  }

  /** Returns {@code 3+2} or {@code 3 copies}. */
  public String describe(int defaultCopies) {
    int copies = nodes(defaultCopies);
    return isCoded() ? data + "+" + parity : English.count(copies, "copy");
  }
}
