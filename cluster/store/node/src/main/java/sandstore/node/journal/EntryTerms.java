package sandstore.node.journal;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import sandstore.proto.TermRun;

/**
 * The terms of a log's entries. Many entries share a term, so only the first index of each term is
 * stored. Not thread-safe.
 */
final class EntryTerms {
  private final TreeMap<Long, Long> termFrom = new TreeMap<>();

  /** Adds the next entry. Indexes must grow, and terms must not fall. */
  void add(long index, long term) {
    if (termFrom.isEmpty() || last() != term) {
      termFrom.put(index, term);
    }
  }

  /** The term of an entry; 0 before the first entry. */
  long at(long index) {
    var run = termFrom.floorEntry(index);
    return run == null ? 0 : run.getValue();
  }

  /** The term of the newest entry; 0 if there is none. */
  long last() {
    return termFrom.isEmpty() ? 0 : termFrom.lastEntry().getValue();
  }

  /** Removes the entries after {@code lastKept}. */
  void keepTo(long lastKept) {
    termFrom.tailMap(lastKept, false).clear();
  }

  /** Removes the entries before {@code firstKept}. */
  void keepFrom(long firstKept) {
    if (termFrom.floorKey(firstKept) != null) {
      termFrom.put(firstKept, at(firstKept));
      termFrom.headMap(firstKept).clear();
    }
  }

  void clear() {
    termFrom.clear();
  }

  /** The terms of these entries, both ends included. Empty if {@code first > last}. */
  List<TermRun> list(long first, long last) {
    List<TermRun> runs = new ArrayList<>();
    for (Long index = first; index != null && index <= last; index = termFrom.higherKey(index)) {
      runs.add(TermRun.newBuilder().setFirst(index).setTerm(at(index)).build());
    }
    return runs;
  }
}
