// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The last replies that jobs gave after their line had ended. Frames carry only their number,
 * because viewers must not read them; a page with the acting key then fetches the texts.
 * Thread-safe.
 */
final class JobOutput {
  static final int KEPT = 100;

  /** The page keeps no more than this. */
  private static final int MAX_CHARACTERS = 20_000;

  private final NavigableMap<Long, String> texts = new TreeMap<>();
  private long count;

  synchronized void add(String text) {
    texts.put(count++, text.substring(Math.max(0, text.length() - MAX_CHARACTERS)));
    texts.headMap(count - KEPT).clear();
  }

  /** How many replies were ever added. */
  synchronized long count() {
    return count;
  }

  /** The replies that are still kept of those added between two values of {@link #count}. */
  synchronized List<String> between(long from, long to) {
    // A page that was open before this server started knows a higher count.
    return List.copyOf(texts.subMap(from > to ? Long.MIN_VALUE : from, to).values());
  }
}
