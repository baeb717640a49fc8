// SPDX-License-Identifier: Apache-2.0
package sandstore.rules;

import java.util.ArrayList;
import java.util.List;

/**
 * A log as the rules see it: the term of each entry, without its command.
 *
 * @param snapshot the last entry that the newest snapshot covers
 * @param termStarts for each term, the first entry that the log still has; ascending
 * @param lastIndex the index of the last entry, in the log or in the snapshot
 */
public record TermLog(LogPosition snapshot, List<LogPosition> termStarts, long lastIndex) {
  /** A log without a snapshot, whose entries have these terms. */
  public static TermLog of(List<Long> terms) {
    List<LogPosition> starts = new ArrayList<>();
    for (int i = 0; i < terms.size(); i++) {
      if (i == 0 || !terms.get(i).equals(terms.get(i - 1))) {
        starts.add(new LogPosition(i + 1L, terms.get(i)));
      }
    }
    return new TermLog(LogPosition.START, starts, terms.size());
  }

  /** The term of an entry; 0 if the log ends before it, or has discarded it after a snapshot. */
  public long termAt(long index) {
    if (index == snapshot.index()) {
      return snapshot.term();
    }
    long term = 0;
    for (LogPosition start : termStarts) {
      if (start.index() <= index && index <= lastIndex) {
        term = start.term();
      }
    }
    return term;
  }

  /** Whether the log has an entry with this index and this term. */
  boolean has(LogPosition entry) {
    return termAt(entry.index()) == entry.term();
  }

  /** The last entry. */
  public LogPosition end() {
    return new LogPosition(lastIndex, termAt(lastIndex));
  }

  /** Names a range, both ends included: {@code entry 4}, or {@code entries 4 to 6}. */
  public static String entries(long first, long last) {
    return first == last ? "entry " + first : "entries " + first + " to " + last;
  }
}
