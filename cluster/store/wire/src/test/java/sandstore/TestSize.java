// SPDX-License-Identifier: Apache-2.0
package sandstore;

import java.util.List;

/** Chooses the seeds, sizes and rows of a test that has a {@link LongForm}. */
public final class TestSize {
  private TestSize() {}

  /** Whether this is the long form. */
  public static boolean isLong() {
    return Boolean.getBoolean("test.long");
  }

  /** The first value, or the second one in the long form. */
  public static <T> T of(T usual, T longer) {
    return isLong() ? longer : usual;
  }

  /** So many rows from the start, or all rows in the long form. */
  public static <T> List<T> first(int count, List<T> rows) {
    return of(rows.subList(0, count), rows);
  }
}
