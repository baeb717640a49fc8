package sandstore.lab.linearizability;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import sandstore.lab.history.HistoryValue;
import sandstore.lab.history.Operation;
import sandstore.lab.history.OperationType;

/**
 * A register that uses later reads to cut the search.
 *
 * <ul>
 *   <li>All values that no operation reads or expects are equivalent.
 *   <li>A value that is written once cannot come back. It must stay until the last operation that
 *       sees it is invoked.
 * </ul>
 *
 * @param seen the values that an operation reads or expects
 * @param until for each value that is written once, the last invocation that sees it
 * @param mismatches whether a compare-and-set failed. An unread write may be the cause, so its
 *     place in the order matters.
 */
record LookaheadRegister(Set<HistoryValue> seen, Map<HistoryValue, Long> until, boolean mismatches)
    implements Model {
  private static final Register REGISTER = new Register();

  /** The same history with a lookahead model, if one fits. */
  static SubHistory apply(SubHistory history) {
    boolean appends = history.has(OperationType.APPEND);
    if (!(history.model() instanceof Register) || (appends && history.has(OperationType.CAS))) {
      return history;
    }
    Model model = appends ? LookaheadAppendRegister.of(history) : of(history);
    return new SubHistory(history.key(), model, history.starts(), history.operations());
  }

  private static LookaheadRegister of(SubHistory history) {
    Set<HistoryValue> seen = new HashSet<>();
    Map<HistoryValue, Long> until = new HashMap<>();
    for (Operation o : history.operations()) {
      if (o.is(OperationType.CAS)) {
        seen.add(o.argument());
      }
      HistoryValue saw = o.seen();
      if (saw != null) {
        seen.add(saw);
        until.merge(saw, o.invoked(), Math::max);
      }
    }
    until.keySet().retainAll(history.uniqueValues());
    boolean mismatches = history.operations().stream().anyMatch(Operation::mismatch);
    return new LookaheadRegister(seen, until, mismatches);
  }

  @Override
  public String name() {
    return REGISTER.name();
  }

  @Override
  public @Nullable Object after(Object state, Operation o) {
    Object then = REGISTER.after(state, o);
    return then == null || o.readOnly() || seen.contains(then) ? then : Register.UNREAD;
  }

  @Override
  public long heldUntil(Object state) {
    return until.getOrDefault((HistoryValue) state, Long.MIN_VALUE);
  }

  @Override
  public boolean unread(Operation o) {
    return !mismatches && o.is(OperationType.WRITE) && !seen.contains(o.argument());
  }
}
