package sandstore.lab.linearizability;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import sandstore.lab.history.OperationType;

/**
 * Just-in-time linearization: passes over the history once, and keeps all possible configurations.
 *
 * <p>A <i>configuration</i> is a state and the set of pending operations that have taken effect. An
 * invocation changes nothing. At a return, the operation must have taken effect. The search extends
 * each configuration in all ways that achieve this, and drops it if there is no way. If no
 * configuration is left, the history is not linearizable, and this operation is the culprit.
 *
 * <p>A read-only operation takes effect as soon as the state fits. This loses no solution and keeps
 * the set small: with unique values, its size is about the number of clients.
 *
 * <p>Lowe, "Testing for linearizability" (2017), section 5.
 */
final class JustInTimeSearch {
  /**
   * The memory for 64 bits of a configuration: 64 bytes in a set that has just doubled and is a
   * quarter full, 32 in the old set, 32 on the stack.
   */
  private static final long WORD_BYTES = 128;

  /** Above this number of configurations, the search removes dominated ones. */
  private static final int FILTER_THRESHOLD = 256;

  /** How many of the last returns are kept. Returns with many configurations are skipped. */
  private static final int MAX_CHECKPOINTS = 64;

  private record Checkpoint(long time, ConfigurationSet possible, int[] slots) {}

  private final IndexedHistory indexed;
  private final MemoryBudget budget;
  private final Deque<Checkpoint> checkpoints = new ArrayDeque<>();

  /** The pending operation in each slot; -1 if the slot is free. */
  private int[] slots = new int[64];

  private final int[] slotOf;
  private int used;
  private ConfigurationSet possible = new ConfigurationSet(1);

  /** The configurations that were visited for the current return. */
  private ConfigurationSet seen = new ConfigurationSet(1);

  /** The configurations to visit: for each, the state and then the bits. */
  private long[] stack = new long[1024];

  private int stackSize;

  private JustInTimeSearch(SubHistory history, MemoryBudget budget) {
    this.indexed = new IndexedHistory(history);
    this.budget = budget;
    slotOf = new int[indexed.operations.length];
    Arrays.fill(slots, -1);
    for (Object start : history.starts()) {
      possible.add(indexed.number(start), new long[1]);
    }
  }

  static EngineResult check(SubHistory history, MemoryBudget budget) {
    return new JustInTimeSearch(history, budget).run();
  }

  /** The configurations after the last returns, oldest first; empty if the budget is too small. */
  static List<PossibleStates> lastMoments(SubHistory history, MemoryBudget budget) {
    JustInTimeSearch search = new JustInTimeSearch(history, budget);
    boolean finished = search.run().verdict() != Verdict.UNKNOWN;
    return finished ? search.checkpoints.stream().map(search::decode).toList() : List.of();
  }

  private EngineResult run() {
    for (int event : indexed.events) {
      int operation = event >> 1;
      if ((event & 1) == 0) {
        onInvocation(operation);
        continue;
      }
      long moment = indexed.operations[operation].returned();
      ConfigurationSet next = onReturn(slotOf[operation], moment);
      if (next == null) {
        return budget.exhausted();
      }
      if (next.size() == 0) {
        return EngineResult.violation(indexed.operations[operation]);
      }
      budget.release(possible.size() * bytes());
      slots[slotOf[operation]] = -1;
      possible = next;
      if (next.size() <= FILTER_THRESHOLD) {
        checkpoints.addLast(new Checkpoint(moment, next, Arrays.copyOf(slots, used)));
      }
      if (checkpoints.size() > MAX_CHECKPOINTS) {
        checkpoints.removeFirst();
      }
    }
    return EngineResult.LINEARIZABLE;
  }

  private PossibleStates decode(Checkpoint checkpoint) {
    List<PossibleStates.Configuration> all = new ArrayList<>();
    long[] bits = new long[checkpoint.possible.words()];
    checkpoint.possible.forEach(
        bits,
        state -> {
          Set<Integer> taken = new HashSet<>();
          BitSet.valueOf(bits).stream()
              .forEach(slot -> taken.add(indexed.operations[checkpoint.slots[slot]].number()));
          all.add(new PossibleStates.Configuration(indexed.state(state), taken));
        });
    return new PossibleStates(checkpoint.time, all);
  }

  /** The memory for one configuration. */
  private long bytes() {
    return WORD_BYTES * (slots.length / 64 + 1);
  }

  private static boolean has(long[] taken, int slot) {
    return (taken[slot >> 6] & (1L << slot)) != 0;
  }

  private static void flip(long[] taken, int slot) {
    taken[slot >> 6] ^= 1L << slot;
  }

  private void onInvocation(int operation) {
    int slot = 0;
    while (slot < used && slots[slot] >= 0) {
      slot++;
    }
    if (slot == slots.length) {
      slots = Arrays.copyOf(slots, 2 * slot);
      Arrays.fill(slots, slot, 2 * slot, -1);
    }
    used = Math.max(used, slot + 1);
    slots[slot] = operation;
    slotOf[operation] = slot;
    boolean wider = possible.words() < slots.length / 64;
    if (wider || indexed.readOnly[operation] || indexed.unread[operation]) {
      ConfigurationSet settled = new ConfigurationSet(slots.length / 64);
      long[] taken = new long[slots.length / 64];
      possible.forEach(
          taken,
          state -> {
            linearizeReadOnly(state, taken);
            settled.add(state, taken);
          });
      possible = settled;
    }
  }

  /** Linearizes the pending reads and unread writes that leave this state as it is. */
  private void linearizeReadOnly(int state, long[] taken) {
    for (int p = 0; p < used; p++) {
      int o = slots[p];
      boolean eager = o >= 0 && (indexed.readOnly[o] || indexed.unread[o]);
      if (eager && !has(taken, p) && indexed.after(state, o) == state) {
        flip(taken, p);
      }
    }
  }

  private void push(int state, long[] taken) {
    int words = slots.length / 64;
    if (stackSize + words + 1 > stack.length) {
      stack = Arrays.copyOf(stack, 2 * stack.length + words);
    }
    stack[stackSize++] = state;
    System.arraycopy(taken, 0, stack, stackSize, words);
    stackSize += words;
  }

  /** The configurations after the return; null if the budget is used up. */
  private @Nullable ConfigurationSet onReturn(int slot, long moment) {
    int words = slots.length / 64;
    ConfigurationSet next = new ConfigurationSet(words);
    if (seen.words() == words && seen.slots() <= 8 * FILTER_THRESHOLD) {
      seen.clear();
    } else {
      seen = new ConfigurationSet(words);
    }
    long[] taken = new long[words];
    long[] then = new long[words];
    possible.forEach(taken, state -> push(state, taken));
    while (stackSize > 0) {
      stackSize -= words + 1;
      int from = (int) stack[stackSize];
      System.arraycopy(stack, stackSize + 1, taken, 0, words);
      if (has(taken, slot)) {
        flip(taken, slot);
        if (next.add(from, taken) && !budget.reserve(bytes())) {
          return null;
        }
        continue;
      }
      boolean unreadFirst = hasPendingUnreadWrite(taken);
      boolean mustStay = indexed.mustStay(from, moment);
      for (int p = 0; p < used; p++) {
        int o = slots[p];
        if (o < 0 || indexed.readOnly[o] || has(taken, p) || waitsForEqual(taken, o)) {
          continue;
        }
        if (unreadFirst && !indexed.unread[o] && indexed.operations[o].is(OperationType.WRITE)) {
          continue;
        }
        int state = indexed.after(from, o);
        if (state >= 0 && (state == from || !mustStay)) {
          System.arraycopy(taken, 0, then, 0, words);
          flip(then, p);
          linearizeReadOnly(state, then);
          if (seen.add(state, then)) {
            if (!budget.reserve(bytes())) {
              return null;
            }
            push(state, then);
          }
        }
      }
    }
    budget.release(seen.size() * bytes());
    return next.size() > FILTER_THRESHOLD ? removeDominated(next) : next;
  }

  /**
   * A write that no client sees can always take effect directly before another write. So no other
   * write needs to go first.
   */
  private boolean hasPendingUnreadWrite(long[] taken) {
    for (int p = 0; p < used; p++) {
      if (slots[p] >= 0 && indexed.unread[slots[p]] && !has(taken, p)) {
        return true;
      }
    }
    return false;
  }

  private boolean waitsForEqual(long[] taken, int operation) {
    int previousEqual = indexed.previousEqual[operation];
    return previousEqual >= 0 && !has(taken, slotOf[previousEqual]);
  }

  private ConfigurationSet removeDominated(ConfigurationSet all) {
    BitSet open = new BitSet();
    for (int p = 0; p < used; p++) {
      open.set(p, slots[p] >= 0 && indexed.operations[slots[p]].open());
    }
    ConfigurationSet left = ConfigurationFilter.removeDominated(all, open);
    budget.release((all.size() - left.size()) * bytes());
    return left;
  }
}
