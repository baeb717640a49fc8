// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.contract;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A log entry as the program sees it. The host stores its bytes.
 *
 * @param id from the proposal, or {@link #NO_OP}
 */
public record ProgramEntry(long term, long id) {
  /** The id of an empty entry that the program appends by itself. */
  public static final long NO_OP = 0;

  /** The number of entries at the start of both logs that are equal. */
  public static int commonPrefix(List<ProgramEntry> one, List<ProgramEntry> other) {
    int length = 0;
    int shorter = Math.min(one.size(), other.size());
    while (length < shorter && one.get(length).equals(other.get(length))) {
      length++;
    }
    return length;
  }

  /** A search compares millions of entries, and this is faster than the generated method. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ProgramEntry entry && term == entry.term && id == entry.id;
  }

  @Override
  public int hashCode() {
    return Long.hashCode(31 * term + id);
  }

  /** Such as {@code write 2}. */
  public String label() {
    return id == NO_OP ? "no-op" : "write " + id;
  }

  @Override
  public String toString() {
    return label() + " of term " + term;
  }
}
