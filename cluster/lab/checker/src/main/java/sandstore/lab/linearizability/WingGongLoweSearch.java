package sandstore.lab.linearizability;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Wing and Gong's backtracking search, with Lowe's cache of visited configurations.
 *
 * <p>A linked list holds all invocations and returns. Any operation that is invoked before the
 * first return in the list may take effect next. The search then lifts its two entries out of the
 * list. If no such operation fits, the last decision was wrong, and the search puts its entries
 * back. When the list is empty, the order of the decisions is a linearization.
 *
 * <p>The cache holds each visited state with the set of linearized operations. The set is stored as
 * the first pending return and a bit set of the operations after it, so it stays small in a long
 * history.
 *
 * <p>A read-only operation takes effect as soon as the state fits. If that fails, each alternative
 * would fail too, so the search tries none. Open operations have no return and are tried last.
 *
 * <p>Wing and Gong, "Testing and verifying concurrent objects" (1993); Lowe, "Testing for
 * linearizability" (2017).
 */
final class WingGongLoweSearch {
  private static final int MEMORY_BYTES = 120;

  /** A state and a set of linearized operations. */
  private record Visited(int state, int first, long[] beyond, int hash) {
    @Override
    public boolean equals(Object other) {
      return other instanceof Visited t
          && hash == t.hash
          && state == t.state
          && first == t.first
          && Arrays.equals(beyond, t.beyond);
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }

  /** A linearized operation, with the position of the search before it. */
  private record Decision(int operation, int state, int cursor, int first, int last) {}

  private final IndexedHistory indexed;
  private final MemoryBudget budget;
  private final Set<Visited> visited = new HashSet<>();

  // The linked list of events, without open operations. The head has the highest index.
  private final int[] entries;
  private final int[] next;
  private final int[] previous;
  private final int head;
  private final int[] entryOfInvocation;
  private final int[] entryOfReturn;

  // Open operations by invocation, and how many entries came before each.
  private final int[] open;
  private final int[] openAt;

  /** For a closed operation, its index among the returns; for an open one, its index in open. */
  private final int[] rank;

  private final long[] taken;
  private final long[] openTaken;

  private final Deque<Decision> decisions = new ArrayDeque<>();
  private int state;

  /** The rank of the first pending return. */
  private int first;

  /** The highest rank of a linearized operation. */
  private int last;

  private int deepest = -1;

  private WingGongLoweSearch(SubHistory history, MemoryBudget budget) {
    this.indexed = new IndexedHistory(history);
    this.budget = budget;
    int n = indexed.operations.length;
    rank = new int[n];
    entryOfInvocation = new int[n];
    entryOfReturn = new int[n];
    int openCount = (int) Arrays.stream(indexed.operations).filter(o -> o.open()).count();
    int closedEvents = indexed.events.length - openCount;
    entries = new int[closedEvents];
    open = new int[openCount];
    openAt = new int[openCount];
    int e = 0;
    int o = 0;
    int returns = 0;
    for (int event : indexed.events) {
      int operation = event >> 1;
      if (indexed.operations[operation].open()) {
        rank[operation] = o;
        openAt[o] = e;
        open[o++] = operation;
        continue;
      }
      if ((event & 1) == 0) {
        entryOfInvocation[operation] = e;
      } else {
        entryOfReturn[operation] = e;
        rank[operation] = returns++;
      }
      entries[e++] = event;
    }
    head = closedEvents;
    next = new int[closedEvents + 1];
    previous = new int[closedEvents + 1];
    for (int i = 0; i <= closedEvents; i++) {
      next[i] = i == head ? 0 : i + 1;
      previous[i] = i == 0 ? head : i - 1;
    }
    taken = new long[returns / 64 + 1];
    openTaken = new long[openCount / 64 + 1];
  }

  static EngineResult check(SubHistory history, MemoryBudget budget) {
    return new WingGongLoweSearch(history, budget).run(history.starts());
  }

  private EngineResult run(List<Object> starts) {
    for (Object start : starts) {
      state = indexed.number(start);
      int cursor = next[head];
      while (cursor >= 0) {
        if (next[head] == head) {
          return EngineResult.LINEARIZABLE;
        }
        if (!budget.reserve(0)) {
          return budget.exhausted();
        }
        cursor = advance(cursor) ? next[head] : backtrack();
      }
    }
    return EngineResult.violation(indexed.operations[entries[deepest] >> 1]);
  }

  /**
   * Linearizes the first operation from the cursor on that fits; returns false if none does. A
   * cursor below {@code head} is an entry of the list; {@code head + 1 + i} is open operation i.
   */
  private boolean advance(int cursor) {
    int front = firstReturn();
    boolean mustStay = indexed.mustStay(state, indexed.operations[entries[front] >> 1].returned());
    for (int entry = cursor; entry < front; entry = next[entry]) {
      if (tryLinearize(entries[entry] >> 1, entry, mustStay)) {
        return true;
      }
    }
    deepest = Math.max(deepest, front);
    for (int i = Math.max(0, cursor - head - 1); i < open.length && openAt[i] <= front; i++) {
      boolean ready = !isTaken(open[i]) && !waitsForEqual(open[i]);
      if (ready && tryLinearize(open[i], head + 1 + i, mustStay)) {
        return true;
      }
    }
    return false;
  }

  /** The entry of the first return in the list. */
  private int firstReturn() {
    int entry = next[head];
    while ((entries[entry] & 1) == 0) {
      entry = next[entry];
    }
    if (rank[entries[entry] >> 1] != first) {
      throw new IllegalStateException("the list and the bits differ");
    }
    return entry;
  }

  private boolean isTaken(int openOperation) {
    int r = rank[openOperation];
    return (openTaken[r >> 6] & (1L << r)) != 0;
  }

  private boolean waitsForEqual(int operation) {
    int previousEqual = indexed.previousEqual[operation];
    return previousEqual >= 0 && !isTaken(previousEqual);
  }

  private void flip(int operation) {
    int r = rank[operation];
    (indexed.operations[operation].open() ? openTaken : taken)[r >> 6] ^= 1L << r;
  }

  /** Adds the configuration after the operation to the cache. Returns whether it is new. */
  private boolean isNew(int operation, int then) {
    flip(operation);
    int from = firstAfter(operation);
    int to = Math.max(lastAfter(operation), from) >> 6;
    long[] beyond = Arrays.copyOfRange(taken, from >> 6, to + 1 + openTaken.length);
    System.arraycopy(openTaken, 0, beyond, to + 1 - (from >> 6), openTaken.length);
    flip(operation);
    int hash = (Arrays.hashCode(beyond) * 31 + then) * 31 + from;
    hash *= 0x9E3779B9;
    boolean isNew = visited.add(new Visited(then, from, beyond, hash ^ (hash >>> 15)));
    if (isNew) {
      budget.reserve(MEMORY_BYTES + 8L * beyond.length);
    }
    return isNew;
  }

  /** The rank of the first pending return. The bit of the operation must be set already. */
  private int firstAfter(int operation) {
    int f = first;
    if (!indexed.operations[operation].open() && rank[operation] == first) {
      while ((taken[f >> 6] & (1L << f)) != 0) {
        f++;
      }
    }
    return f;
  }

  private int lastAfter(int operation) {
    return indexed.operations[operation].open() ? last : Math.max(last, rank[operation]);
  }

  private boolean tryLinearize(int operation, int cursor, boolean mustStay) {
    int then = indexed.after(state, operation);
    if (then < 0 || (mustStay && then != state) || !isNew(operation, then)) {
      return false;
    }
    decisions.push(new Decision(operation, state, cursor, first, last));
    flip(operation);
    first = firstAfter(operation);
    last = lastAfter(operation);
    state = then;
    if (!indexed.operations[operation].open()) {
      lift(entryOfInvocation[operation]);
      lift(entryOfReturn[operation]);
    }
    return true;
  }

  /** Undoes decisions. Returns the cursor of the next alternative, or -1 if there is none. */
  private int backtrack() {
    while (!decisions.isEmpty()) {
      Decision decision = decisions.pop();
      int operation = decision.operation;
      if (!indexed.operations[operation].open()) {
        unlift(entryOfReturn[operation]);
        unlift(entryOfInvocation[operation]);
      }
      flip(operation);
      first = decision.first;
      last = decision.last;
      state = decision.state;
      if (!indexed.readOnly[operation]) {
        return decision.cursor < head ? next[decision.cursor] : decision.cursor + 1;
      }
    }
    return -1;
  }

  private void lift(int entry) {
    next[previous[entry]] = next[entry];
    previous[next[entry]] = previous[entry];
  }

  private void unlift(int entry) {
    next[previous[entry]] = entry;
    previous[next[entry]] = entry;
  }
}
