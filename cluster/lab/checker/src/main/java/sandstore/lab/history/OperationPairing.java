package sandstore.lab.history;

import static sandstore.lab.history.HistoryException.excerpt;
import static sandstore.lab.history.HistoryKind.SUPPORTED;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import sandstore.lab.history.Operation.Outcome;
import sandstore.wire.text.English;

/**
 * Pairs each invocation with the next answer of the same process. An invocation without an answer
 * has an unknown outcome. {@link EntryOrder} gives the order and the moments of the entries.
 */
final class OperationPairing {
  /** A longer history would take too long to check. */
  static final int MAX_OPERATIONS = 2_000_000;

  private record Pending(HistoryEntry entry, OperationType type, int number, long moment) {}

  private final String file;
  private final Set<String> sets;
  private final HistoryFormat format;
  private final FailedCas failedCas;
  private final Map<String, Pending> pending = new LinkedHashMap<>();
  private final Map<String, Integer> restarts = new HashMap<>();
  private final List<Operation> operations = new ArrayList<>();
  private final List<FaultPeriod> faults = new ArrayList<>();
  private final Map<String, Long> activeFaults = new LinkedHashMap<>();
  private int invoked;
  private int wildcards;

  /**
   * @param sets the keys that hold sets
   */
  OperationPairing(String file, Set<String> sets, HistoryFormat format, FailedCas failedCas) {
    this.file = file;
    this.sets = sets;
    this.format = format;
    this.failedCas = failedCas;
  }

  private HistoryException invalid(HistoryEntry entry, String problem) {
    return new HistoryException(file, entry.line(), problem);
  }

  /** Adds the next entry. Moments must not decrease. */
  void add(HistoryEntry entry, long moment) {
    if (entry.nemesis()) {
      fault(entry, moment);
      return;
    }
    String client = client(entry.process());
    Pending call = pending.remove(client);
    if (entry.invokes()) {
      if (call != null) {
        throw invalid(
            entry,
            "process %s has a second call before the answer to line %s"
                .formatted(entry.process(), call.entry.line()));
      }
      invoke(entry, client, moment);
    } else if (call != null) {
      answer(call, entry, client, moment);
    } else if (entry.type() != HistoryEntry.Type.INFO) {
      throw invalid(entry, "process " + entry.process() + " has an answer without a call");
    }
  }

  private void invoke(HistoryEntry entry, String client, long moment) {
    OperationType type = typeOf(entry);
    if (invoked >= MAX_OPERATIONS) {
      throw invalid(entry, "more than " + MAX_OPERATIONS + " operations; check them in parts");
    }
    pending.put(client, new Pending(entry, type, ++invoked, moment));
  }

  private OperationType typeOf(HistoryEntry entry) {
    return switch (entry.verb()) {
      case "read", "get" -> sets.contains(entry.key()) ? OperationType.MEMBERS : OperationType.READ;
      case "write", "put" -> OperationType.WRITE;
      case "cas" -> OperationType.CAS;
      case "append" -> OperationType.APPEND;
      case "add" -> OperationType.ADD;
      case "members" -> OperationType.MEMBERS;
      case "acquire", "lock" -> OperationType.ACQUIRE;
      case "release", "unlock" -> OperationType.RELEASE;
      case "rename" -> OperationType.RENAME;
      default ->
          throw invalid(
              entry,
              "check does not know the operation " + excerpt(entry.verb()) + "; " + SUPPORTED);
    };
  }

  private void answer(Pending call, HistoryEntry entry, String client, long moment) {
    if (!entry.verb().equals(call.entry.verb())) {
      throw wrongAnswer(call, entry, "to " + excerpt(call.entry.verb()), entry.verb());
    }
    if (!entry.key().isEmpty() && !entry.key().equals(call.entry.key())) {
      throw wrongAnswer(call, entry, "about the key " + excerpt(call.entry.key()), entry.key());
    }
    if (entry.type() == HistoryEntry.Type.INFO) {
      unknown(client, call);
    } else if (entry.type() == HistoryEntry.Type.FAIL) {
      boolean compared = !entry.matched() || failedCas == FailedCas.COMPARED;
      Outcome outcome = call.type == OperationType.CAS && compared ? Outcome.MISMATCH : Outcome.NOT;
      operations.add(
          open(call, client, call.entry).complete(outcome, List.of(), moment, entry.nanos()));
    } else if (call.type.reads() && format == HistoryFormat.EDN && entry.value() == null) {
      wildcards++;
    } else {
      List<HistoryValue> answer = call.type.reads() ? valuesRead(call.type, entry) : List.of();
      // A client that chooses the value itself may name it only in its answer.
      Operation open = open(call, client, call.entry.value() == null ? entry : call.entry);
      operations.add(open.complete(Outcome.OK, answer, moment, entry.nanos()));
    }
  }

  private HistoryException wrongAnswer(
      Pending call, HistoryEntry entry, String request, String found) {
    return invalid(
        entry,
        "process %s asked %s in line %s, but the answer is for %s"
            .formatted(entry.process(), request, call.entry.line(), excerpt(found)));
  }

  private void unknown(String client, Pending call) {
    operations.add(open(call, client, call.entry));
    restarts.merge(client.replaceAll("'+$", ""), 1, Integer::sum);
  }

  /** A process that continues after an unknown outcome counts as a new client. */
  private String client(String process) {
    return process + "'".repeat(Math.min(20, restarts.getOrDefault(process, 0)));
  }

  private Operation open(Pending call, String client, HistoryEntry withValue) {
    HistoryEntry entry = call.entry;
    List<HistoryValue> arguments = arguments(call.type, entry, withValue);
    return Operation.invoke(client, call.type, entry.key(), arguments, call.moment, entry.nanos())
        .numbered(call.number);
  }

  private List<HistoryValue> arguments(
      OperationType type, HistoryEntry entry, HistoryEntry withValue) {
    switch (type) {
      case READ, MEMBERS, ACQUIRE, RELEASE:
        return List.of();
      case CAS:
        List<HistoryValue> two = entry.several();
        if (two == null || two.size() != 2) {
          throw invalid(entry, "a cas needs two values, [FROM TO]");
        }
        return two;
      case RENAME:
        HistoryValue other = entry.single();
        if (other == null || other.text().isEmpty()) {
          throw invalid(entry, "a rename needs the target key as its value");
        }
        return List.of(other);
      default:
        return List.of(one(withValue));
    }
  }

  private HistoryValue one(HistoryEntry entry) {
    HistoryValue value = entry.single();
    if (value == null) {
      throw invalid(entry, "a " + excerpt(entry.verb()) + " needs one value, not a list or a map");
    }
    return value;
  }

  private List<HistoryValue> valuesRead(OperationType type, HistoryEntry end) {
    if (type == OperationType.READ) {
      return List.of(one(end));
    }
    if (end.value() instanceof HistoryValue v && !v.isNil()) {
      throw invalid(
          end, "a read after add returns one number: this is a history of a counter; " + SUPPORTED);
    }
    List<HistoryValue> members = end.value() instanceof List<?> ? end.several() : List.of();
    if (members == null) {
      throw invalid(end, "the elements of a set must be numbers or text");
    }
    return members;
  }

  /** Each nemesis has its own verbs. A few common ones end all faults; any other begins one. */
  private void fault(HistoryEntry entry, long moment) {
    if (entry.verb().matches("(stop|heal|recover|resume|end)\\b.*")) {
      activeFaults.forEach((what, from) -> faults.add(new FaultPeriod(what, from, moment)));
      activeFaults.clear();
    } else {
      activeFaults.putIfAbsent(excerpt(entry.verb()), moment);
    }
  }

  /** Returns the history. Call it once, after the last entry. */
  History history() {
    pending.forEach(this::unknown);
    activeFaults.forEach((what, from) -> faults.add(new FaultPeriod(what, from, Operation.NEVER)));
    operations.sort(Comparator.comparingInt(Operation::number));
    String reads = English.count(wildcards, "read");
    String remark = reads + " of nil skipped: in this format, nil matches any value";
    return new History(operations, faults, wildcards == 0 ? List.of() : List.of(remark));
  }
}
