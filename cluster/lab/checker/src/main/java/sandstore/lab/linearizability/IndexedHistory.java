package sandstore.lab.linearizability;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import sandstore.lab.history.Operation;

/**
 * A history in the form that both searches use: operations and states are numbers, and one array
 * holds all invocations and returns.
 */
final class IndexedHistory {
  final Operation[] operations;

  /** In time order: {@code 2 * operation}, plus 1 for a return. An open operation has no return. */
  final int[] events;

  /** A read-only operation can take effect as soon as the state fits. */
  final boolean[] readOnly;

  /**
   * For an open operation, the previous open operation that does the same; otherwise -1. Their
   * order makes no difference, so the searches always take the earlier one first.
   */
  final int[] previousEqual;

  /** Writes that have a return, and whose value no client sees. */
  final boolean[] unread;

  /** A cache for {@link #after}. */
  private final long[] cacheKeys;

  private final int[] cacheValues;
  private final int cacheBits;

  private final Model model;
  private final Map<Object, Integer> numbers = new HashMap<>();
  private Object[] states = new Object[64];
  private long[] heldUntil = new long[64];

  IndexedHistory(SubHistory history) {
    model = history.model();
    operations = history.operations().toArray(Operation[]::new);
    int n = operations.length;
    cacheBits = n < 1000 ? 8 : 14;
    cacheKeys = new long[1 << cacheBits];
    Arrays.fill(cacheKeys, -1);
    cacheValues = new int[1 << cacheBits];
    readOnly = new boolean[n];
    previousEqual = new int[n];
    unread = new boolean[n];
    Map<List<Object>, Integer> same = new HashMap<>();
    List<Integer> all = new ArrayList<>(2 * n);
    for (int i = 0; i < n; i++) {
      Operation o = operations[i];
      readOnly[i] = o.readOnly();
      previousEqual[i] = -1;
      unread[i] = !o.open() && model.unread(o);
      if (o.open()) {
        Integer last = same.put(List.of(o.type(), o.key(), o.arguments()), i);
        previousEqual[i] = last == null ? -1 : last;
      } else {
        all.add(2 * i + 1);
      }
      all.add(2 * i);
    }
    // Intervals are closed, so invocations come before the returns of the same moment.
    all.sort(Comparator.comparingLong(this::moment).thenComparingInt(event -> event & 1));
    events = all.stream().mapToInt(Integer::intValue).toArray();
  }

  private long moment(int event) {
    return (event & 1) == 0 ? operations[event >> 1].invoked() : operations[event >> 1].returned();
  }

  /** The number of a state. */
  int number(Object state) {
    Integer known = numbers.get(state);
    if (known != null) {
      return known;
    }
    int number = numbers.size();
    numbers.put(state, number);
    if (number == states.length) {
      states = Arrays.copyOf(states, 2 * number);
      heldUntil = Arrays.copyOf(heldUntil, 2 * number);
    }
    states[number] = state;
    heldUntil[number] = model.heldUntil(state);
    return number;
  }

  Object state(int number) {
    return states[number];
  }

  /** Whether the state must not change at this moment, because a later operation sees it. */
  boolean mustStay(int state, long moment) {
    return heldUntil[state] > moment;
  }

  /** The state after the operation; -1 if the operation is impossible in this state. */
  int after(int state, int operation) {
    long key = ((long) operation << 32) | state;
    int slot = (int) ((key * 0x9E3779B97F4A7C15L) >>> (64 - cacheBits));
    if (cacheKeys[slot] != key) {
      @Nullable Object then = model.after(states[state], operations[operation]);
      cacheKeys[slot] = key;
      cacheValues[slot] = then == null ? -1 : number(then);
    }
    return cacheValues[slot];
  }
}
