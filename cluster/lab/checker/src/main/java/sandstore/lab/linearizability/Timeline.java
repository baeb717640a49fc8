package sandstore.lab.linearizability;

import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import sandstore.lab.history.Operation;

/** The time axis of a picture. It keeps the order of moments, and leaves room for each label. */
final class Timeline {
  private final long from;
  private final long[] moments;
  private final int[] positions;

  /**
   * @param from the first moment of the picture
   * @param step the minimum distance between two moments, in columns or pixels
   * @param width the minimum width of an operation, in the same unit
   */
  Timeline(List<Operation> operations, long from, int step, ToIntFunction<Operation> width) {
    this.from = from;
    TreeSet<Long> all = new TreeSet<>(List.of(from));
    for (Operation o : operations) {
      all.add(Math.max(o.invoked(), from));
      all.add(o.open() ? from : o.returned());
    }
    all.add(all.last() + 1);
    moments = all.stream().mapToLong(Long::longValue).toArray();
    positions = new int[moments.length];
    for (int i = 1; i < positions.length; i++) {
      positions[i] = positions[i - 1] + step;
      for (Operation o : operations) {
        if (index(o.returned()) == i) {
          positions[i] = Math.max(positions[i], position(o.invoked()) + width.applyAsInt(o));
        }
      }
    }
  }

  /** The distance from the left edge. A moment outside the picture is at the nearest edge. */
  int position(long moment) {
    return positions[index(Math.max(moment, from))];
  }

  /** The moment at the right edge. */
  long end() {
    return moments[moments.length - 1];
  }

  private int index(long moment) {
    int at = Arrays.binarySearch(moments, moment);
    return at >= 0 ? at : Math.min(-at - 1, moments.length - 1);
  }
}
