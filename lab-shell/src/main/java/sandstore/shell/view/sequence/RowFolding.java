// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.sequence;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import sandstore.lab.view.ClockView;
import sandstore.shell.view.Selection;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.draw.Sign;
import sandstore.shell.view.sequence.Hop.Fate;
import sandstore.shell.view.sequence.SequenceRow.Kind;
import sandstore.shell.view.sequence.SequenceRow.Weight;
import sandstore.wire.NodeId;

/**
 * Puts rows into their order, and makes them fewer. Pure.
 *
 * <ul>
 *   <li>A hop joins an earlier row only if no row between them comes before it on its two lines.
 *   <li>Rows that repeat, such as the pre-votes of a node that is cut off, are counted.
 *   <li>A time without rows gets one row. It is the cluster's time, so steps stay together.
 * </ul>
 */
final class RowFolding {
  /** A hop looks so many rows back for one to join. */
  private static final int REACH = 12;

  /** A message that comes later than this joins only the row right above it. */
  private static final long TOGETHER_NANOS = 200_000_000;

  private static final int LONGEST_ROUND = 8;
  private static final long QUIET_NANOS = 2_000_000_000;

  private RowFolding() {}

  /** Rows of one hop each, in any order, become the rows of the diagram. */
  static List<SequenceRow> fold(List<SequenceRow> single, ClockView clock) {
    List<SequenceRow> joined = new ArrayList<>(single.size());
    single.stream()
        .sorted(Comparator.comparingLong(SequenceRow::at))
        .forEachOrdered(row -> join(joined, row));
    List<SequenceRow> counted = new ArrayList<>(joined.size());
    for (SequenceRow row : joined) {
      long before = counted.isEmpty() ? row.at() : counted.get(counted.size() - 1).at();
      long gap = clock.elapsedNanos(before, row.at());
      if (gap >= QUIET_NANOS) {
        counted.add(quiet(gap, row.at()));
      }
      counted.add(row);
      countRound(counted);
    }
    return counted;
  }

  private static void join(List<SequenceRow> rows, SequenceRow next) {
    for (int i = rows.size() - 1; i >= Math.max(0, rows.size() - REACH); i--) {
      SequenceRow row = rows.get(i);
      long later = next.at() - row.at();
      if (later < (i == rows.size() - 1 ? QUIET_NANOS : TOGETHER_NANOS) && canShare(row, next)) {
        rows.set(i, row.with(Stream.concat(row.hops().stream(), next.hops().stream()).toList()));
        return;
      }
      if (row.kind() == Kind.CLUSTER || comesBefore(row, next)) {
        break;
      }
    }
    rows.add(next);
  }

  private static boolean canShare(SequenceRow row, SequenceRow next) {
    Hop hop = next.first();
    if (row.kind() != next.kind()
        || !row.label().equals(next.label())
        || !row.subject().equals(next.subject())
        || row.first().fate() != hop.fate()) {
      return false;
    }
    return switch (row.kind()) {
      case REQUEST ->
          row.first().from().equals(hop.from())
              // A request that follows an error is a retry, and no part of a broadcast.
              && (hop.fate() != Fate.ARRIVED || row.first().ink() != Ink.BAD)
              && row.hops().stream().noneMatch(other -> other.to().equals(hop.to()));
      case REPLY ->
          hop.fate() == Fate.ARRIVED
              && row.first().to().equals(hop.to())
              && row.hops().stream().noneMatch(other -> other.from().equals(hop.from()));
      case NOTE -> row.hops().stream().noneMatch(other -> other.to().equals(hop.to()));
      case DATA, CHOICE, LINK, CLUSTER, FOLD -> false;
    };
  }

  /** Only a request says when it left. Any other row is after all that its lines have had. */
  private static boolean comesBefore(SequenceRow row, SequenceRow next) {
    Hop hop = next.first();
    long left = next.kind() == Kind.REQUEST && hop.left() != Hop.UNKNOWN ? hop.left() : next.at();
    for (Hop other : row.hops()) {
      boolean arrived = other.fate() == Fate.ARRIVED;
      if ((hop.fate() == Fate.ARRIVED
              && (other.from().equals(hop.to()) || (arrived && other.to().equals(hop.to()))))
          || (other.from().equals(hop.from()) && other.left() <= left)
          || (arrived
              && other.to().equals(hop.from())
              && Math.min(other.came(), row.at()) <= left)) {
        return true;
      }
    }
    return false;
  }

  /** If the last rows repeat those before them, the earlier ones go. */
  private static void countRound(List<SequenceRow> rows) {
    int end = rows.size();
    for (int round = 1; round <= Math.min(LONGEST_ROUND, end / 2); round++) {
      int same = 0;
      while (same < round
          && looksAlike(rows.get(end - 1 - same), rows.get(end - 1 - same - round))) {
        same++;
      }
      if (same == round) {
        for (int i = end - round; i < end; i++) {
          rows.set(i, rows.get(i).repeated(rows.get(i).repeats() + rows.get(i - round).repeats()));
        }
        rows.subList(end - 2 * round, end - round).clear();
        return;
      }
    }
  }

  private static boolean looksAlike(SequenceRow one, SequenceRow other) {
    if (one.kind() == Kind.FOLD || other.kind() == Kind.FOLD) {
      return one.kind() == other.kind();
    }
    return one.kind() == other.kind()
        && one.label().equals(other.label())
        && one.subject().equals(other.subject())
        && one.hops().size() == other.hops().size()
        && one.hops().stream()
            .allMatch(hop -> other.hops().stream().anyMatch(twin -> looksAlike(hop, twin)));
  }

  private static boolean looksAlike(Hop one, Hop other) {
    return one.from().equals(other.from())
        && one.to().equals(other.to())
        && one.word().equals(other.word())
        && one.fate() == other.fate();
  }

  private static SequenceRow quiet(long nanos, long to) {
    long seconds = Math.round(nanos / 1e9);
    String time = seconds < 120 ? seconds + " s" : Math.round(seconds / 60.0) + " min";
    String lab = NodeId.LAB.name();
    Hop none =
        new Hop(
            new Selection.OfMessage(0),
            lab,
            lab,
            "",
            Ink.DIM,
            Fate.OPEN,
            Hop.UNKNOWN,
            Hop.UNKNOWN,
            "For " + time + ", only heartbeats and other routine messages were reported");
    return SequenceRow.of(Kind.FOLD, Sign.FOLDED.before(time + " later"), to - 1, none)
        .with(Weight.BACKGROUND);
  }
}
