package sandstore.node.raft;

import com.google.common.collect.ImmutableList;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import sandstore.proto.History;
import sandstore.proto.TermRange;

/**
 * A summary of a log: the indexes of each term, and how far they are committed. Immutable.
 *
 * <p>While no node forgets anything, Raft keeps two rules. Two summaries that break one of them
 * prove that the cluster has two histories.
 *
 * <ul>
 *   <li>All committed entries are part of one log, in which terms never fall.
 *   <li>A term has one leader, so it has one first operation. That operation holds the leader's
 *       time, so its checksum tells two leaders of the same term apart.
 * </ul>
 *
 * <p>A summary may have gaps. It says nothing about them, so they never count as a difference.
 *
 * @param terms oldest first
 */
record LogHistory(ImmutableList<TermRange> terms, long committed) {
  static final LogHistory EMPTY = new LogHistory(ImmutableList.of(), 0);

  /** Older terms are forgotten. */
  static final int MAX_TERMS = 256;

  static LogHistory of(History history) {
    return new LogHistory(ImmutableList.copyOf(history.getTermsList()), history.getCommitted());
  }

  History toProto() {
    return History.newBuilder().addAllTerms(terms).setCommitted(committed).build();
  }

  long lastIndex() {
    return terms.isEmpty() ? 0 : terms.get(terms.size() - 1).getLast();
  }

  /** Returns the term of an entry, or 0 if it is not known. */
  long termAt(long index) {
    for (TermRange range : terms.reverse()) {
      if (range.getFirst() <= index) {
        return index <= range.getLast() ? range.getTerm() : 0;
      }
    }
    return 0;
  }

  /**
   * Adds an entry. An entry that cannot follow the last one changes nothing.
   *
   * @param checksum of an operation; empty for any other entry
   */
  LogHistory append(long index, long term, OptionalLong checksum) {
    return extend(index, term, index == lastIndex() + 1, checksum);
  }

  /** Adds an entry of which only index and term are known. */
  LogHistory skipTo(long index, long term) {
    return extend(index, term, false, OptionalLong.empty());
  }

  private LogHistory extend(long index, long term, boolean seenAll, OptionalLong checksum) {
    long lastTerm = termAt(lastIndex());
    if (index <= lastIndex() || term < lastTerm || term == 0) {
      return this;
    }
    List<TermRange> next = new ArrayList<>(terms);
    TermRange.Builder range =
        term == lastTerm
            ? next.remove(next.size() - 1).toBuilder()
            : TermRange.newBuilder().setTerm(term).setFirst(index).setFromStart(true);
    if (range.getOperationIndex() == 0) {
      range.setFromStart(range.getFromStart() && seenAll);
      if (range.getFromStart() && checksum.isPresent()) {
        range.setOperationIndex(index).setOperationChecksum(checksum.getAsLong());
      }
    }
    next.add(range.setLast(index).build());
    var kept = next.subList(Math.max(0, next.size() - MAX_TERMS), next.size());
    return new LogHistory(ImmutableList.copyOf(kept), committed);
  }

  /** Returns the summary without the entries after this index. */
  LogHistory upTo(long index) {
    ImmutableList.Builder<TermRange> kept = ImmutableList.builder();
    for (TermRange range : terms) {
      if (range.getFirst() <= index) {
        TermRange.Builder cut = range.toBuilder().setLast(Math.min(range.getLast(), index));
        if (cut.getOperationIndex() > index) {
          cut.clearOperationIndex().clearOperationChecksum();
        }
        kept.add(cut.build());
      }
    }
    return new LogHistory(kept.build(), Math.min(committed, index));
  }

  /** Marks an entry and all before it as committed, if the summary has that entry. */
  LogHistory commit(long index, long term) {
    return index > committed && term > 0 && termAt(index) == term
        ? new LogHistory(terms, index)
        : this;
  }

  /**
   * Returns the summary after a snapshot. One that the log does not reach replaces the log.
   *
   * @param sender the history of the leader that may have sent the snapshot
   */
  LogHistory withSnapshot(long index, long term, LogHistory sender) {
    if (termAt(index) == term || (termAt(index) == 0 && index < committed)) {
      return commit(index, term);
    }
    if (sender.termAt(index) == term) {
      return sender.upTo(index).commit(index, term);
    }
    LogHistory known = upTo(Math.min(committed, index - 1)).skipTo(index, term);
    return (known.termAt(index) == term ? known : EMPTY.skipTo(index, term)).commit(index, term);
  }

  /** Returns the end of the summary, from the last known first operation at or before an index. */
  LogHistory since(long index) {
    int from = Math.max(0, terms.size() - 1);
    while (from > 0
        && (terms.get(from).getOperationIndex() == 0
            || terms.get(from).getOperationIndex() > index)) {
      from--;
    }
    return new LogHistory(terms.subList(from, terms.size()), committed);
  }

  /** Says where two summaries contradict each other. Returns null if they do not. */
  @Nullable String differenceFrom(LogHistory other) {
    for (TermRange mine : terms) {
      for (TermRange theirs : other.terms) {
        if (mine.getTerm() == theirs.getTerm()) {
          if (beginDifferently(mine, theirs)) {
            return twoLeaders(mine.getTerm());
          }
        } else if (mine.getFirst() <= committed && theirs.getFirst() <= other.committed) {
          boolean older = mine.getTerm() < theirs.getTerm();
          TermRange earlier = older ? mine : theirs;
          TermRange later = older ? theirs : mine;
          if (Math.min(earlier.getLast(), older ? committed : other.committed)
              >= later.getFirst()) {
            return "terms %s and %s have both committed an entry %s"
                .formatted(earlier.getTerm(), later.getTerm(), later.getFirst());
          }
        }
      }
    }
    return null;
  }

  /** Like {@link #differenceFrom}, for one entry of another log, committed or not. */
  @Nullable String differenceFromEntry(long index, long term, long checksum) {
    for (TermRange range : terms.reverse()) {
      if (range.getTerm() <= term) {
        boolean samePlace = range.getTerm() == term && range.getOperationIndex() == index;
        return samePlace && range.getOperationChecksum() != checksum ? twoLeaders(term) : null;
      }
    }
    return null;
  }

  /** Whether a log with this entry lacks an entry that is committed here. */
  boolean isCommittedAgainst(long index, long term) {
    for (TermRange range : terms) {
      boolean replaces = range.getTerm() < term && Math.min(range.getLast(), committed) >= index;
      boolean omits = range.getTerm() > term && range.getFirst() <= Math.min(index, committed);
      if (index > 0 && term > 0 && (replaces || omits)) {
        return true;
      }
    }
    return false;
  }

  private static boolean beginDifferently(TermRange a, TermRange b) {
    return a.getOperationIndex() != 0
        && b.getOperationIndex() != 0
        && (a.getOperationIndex() != b.getOperationIndex()
            || a.getOperationChecksum() != b.getOperationChecksum());
  }

  private static String twoLeaders(long term) {
    return "term " + term + " had two leaders, which wrote different entries";
  }
}
