package sandstore.lab.linearizability;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import sandstore.lab.history.Operation;
import sandstore.lab.history.OperationType;

/**
 * The history of one object: a key, or the keys that renames connect.
 *
 * @param key the name for messages; empty if the history has only one object
 * @param starts the possible initial states; usually one
 * @param operations sorted by invocation
 */
record SubHistory(String key, Model model, List<Object> starts, List<Operation> operations) {
  SubHistory {
    starts = List.copyOf(starts);
    operations = List.copyOf(operations);
  }

  int size() {
    return operations.size();
  }

  boolean has(OperationType type) {
    return operations.stream().anyMatch(o -> o.is(type));
  }

  /** Whether the object is a register without appends, and the model has no lookahead. */
  boolean isPlainRegister() {
    return model instanceof Register && !has(OperationType.APPEND);
  }

  List<Operation> byReturn() {
    return operations.stream().sorted(Comparator.comparingLong(Operation::returned)).toList();
  }

  /** The values that are written exactly once. An initial value counts as one write. */
  Set<Object> uniqueValues() {
    Set<Object> unique = new HashSet<>(starts);
    Set<Object> repeated = new HashSet<>();
    for (Operation o : operations) {
      if (o.written() != null && !unique.add(o.written())) {
        repeated.add(o.written());
      }
    }
    unique.removeAll(repeated);
    return unique;
  }

  /** The prefix up to a return. Pending changes become open, and pending reads are removed. */
  SubHistory until(Operation last) {
    List<Operation> prefix = new ArrayList<>();
    for (Operation o : filter(invoked -> !last.precedes(invoked)).operations) {
      if (o.returned() <= last.returned() || o.open()) {
        prefix.add(o);
      } else if (!o.readOnly()) {
        prefix.add(o.returningBy(Operation.NEVER));
      }
    }
    return with(prefix);
  }

  SubHistory filter(Predicate<Operation> keep) {
    return with(operations.stream().filter(keep).toList());
  }

  SubHistory with(List<Operation> others) {
    return new SubHistory(key, model, starts, others);
  }
}
