package sandstore.lab.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import sandstore.lab.history.Operation.Outcome;

/** Converts a history to the entries of a file: invocations, answers and faults in time order. */
final class HistoryRows {
  /**
   * The process that writes the initial value of each key. Other checkers see an ordinary first
   * write, which has the same effect.
   */
  static final String INITIAL = "initial";

  /**
   * One entry.
   *
   * @param process the client as a number, which other checkers need; -1 for the nemesis
   * @param values at most one, unless {@code list} is true
   * @param mismatch whether a compare-and-set found another value
   * @param nanos -1 if not known
   */
  record Row(
      long moment,
      boolean answers,
      int process,
      String client,
      String type,
      String word,
      String key,
      List<HistoryValue> values,
      boolean list,
      boolean mismatch,
      long nanos) {}

  private final History history;
  private final Map<String, Integer> processes = new HashMap<>();
  private final Set<String> sets = new LinkedHashSet<>();

  HistoryRows(History history) {
    this.history = history;
    Set<String> names = new LinkedHashSet<>();
    for (Operation o : history.operations()) {
      names.add(o.client());
      if (o.is(OperationType.ADD)) {
        sets.add(o.key());
      }
    }
    int next = 0;
    for (String name : names) {
      if (name.matches("0|[1-9][0-9]{0,8}")) {
        processes.put(name, Integer.parseInt(name));
        next = Math.max(next, Integer.parseInt(name) + 1);
      }
    }
    for (String name : names) {
      if (processes.putIfAbsent(name, next) == null) {
        next++;
      }
    }
    processes.put(INITIAL, next);
  }

  /**
   * Returns all entries.
   *
   * @param start the value of the initial writes; null for no such writes
   */
  List<Row> all(@Nullable HistoryValue start) {
    List<Row> rows = new ArrayList<>();
    for (Operation o : history.operations()) {
      rows.add(row(o, false));
      if (!o.open()) {
        rows.add(row(o, true));
      }
    }
    for (FaultPeriod f : history.faults()) {
      rows.add(fault(f.from(), false, f.description().replaceAll("\\s+", "-")));
      if (f.to() != Operation.NEVER) {
        rows.add(fault(f.to(), true, "stop"));
      }
    }
    // Intervals are closed, so invocations come before the answers of the same moment.
    rows.sort(Comparator.comparingLong(Row::moment).thenComparing(Row::answers));
    rows.addAll(0, start == null ? List.of() : initialWrites(start));
    return rows;
  }

  private List<Row> initialWrites(HistoryValue start) {
    List<Operation> onRegisters =
        history.operations().stream().filter(o -> o.type().onRegister()).toList();
    List<Row> rows = new ArrayList<>();
    for (String key : History.of(onRegisters).keys()) {
      Operation write = Operation.invoke(INITIAL, OperationType.WRITE, key, List.of(start), -1, -1);
      rows.add(row(write, false));
      rows.add(row(write.complete(Outcome.OK, List.of(), -1, -1), true));
    }
    return rows;
  }

  private Row row(Operation o, boolean answers) {
    boolean ok = answers && o.outcome() == Outcome.OK;
    String ending = ok ? "ok" : o.outcome() == Outcome.UNKNOWN ? "info" : "fail";
    return new Row(
        answers ? o.returned() : o.invoked(),
        answers,
        processes.getOrDefault(o.client(), 0),
        o.client(),
        answers ? ending : "invoke",
        o.is(OperationType.MEMBERS) && sets.contains(o.key()) ? "read" : o.type().word(),
        o.key(),
        ok && o.type().reads() ? o.answer() : o.arguments(),
        o.is(OperationType.CAS) || (ok && o.is(OperationType.MEMBERS)),
        answers && o.mismatch(),
        answers ? o.endNanos() : o.startNanos());
  }

  private static Row fault(long moment, boolean ends, String word) {
    return new Row(moment, ends, -1, "nemesis", "info", word, "", List.of(), false, false, -1);
  }
}
