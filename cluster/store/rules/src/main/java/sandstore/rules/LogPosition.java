// SPDX-License-Identifier: Apache-2.0
package sandstore.rules;

/** The index of a log entry, from 1, and its term. Both are 0 before the first entry. */
public record LogPosition(long index, long term) {
  /** The position before the first entry. */
  public static final LogPosition START = new LogPosition(0, 0);

  /**
   * Compares the ends of two logs (Raft 5.4.1). The length counts only if the last terms are equal.
   */
  public boolean isOlderThan(LogPosition other) {
    return term != other.term ? term < other.term : index < other.index;
  }

  @Override
  public String toString() {
    return index == 0 ? "entry 0" : "entry " + index + " of term " + term;
  }
}
