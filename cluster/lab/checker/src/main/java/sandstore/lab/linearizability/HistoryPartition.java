package sandstore.lab.linearizability;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import sandstore.lab.history.History;
import sandstore.lab.history.HistoryValue;
import sandstore.lab.history.Operation;
import sandstore.lab.history.OperationType;

/**
 * Splits a history by object. A history is linearizable if and only if the history of each object
 * is (Herlihy and Wing, theorem 1). The parts are much easier to check, because the cost grows with
 * the number of concurrent operations.
 *
 * <p>An object is one key, or all keys that renames connect directly or indirectly.
 *
 * @param start the initial value of each key
 * @param startKnown if false, any value that a client saw may also be the initial value
 */
record HistoryPartition(HistoryValue start, boolean startKnown) {
  private static final int MAX_STARTS = 256;

  /** The parts, sorted by key. */
  List<SubHistory> split(History history) {
    Map<String, String> parent = new HashMap<>();
    for (Operation o : history.operations()) {
      if (o.is(OperationType.RENAME)) {
        parent.put(root(parent, o.key()), root(parent, o.argument().text()));
      }
    }
    Map<String, List<Operation>> groups = new TreeMap<>();
    for (Operation o : history.operations()) {
      groups.computeIfAbsent(root(parent, o.key()), r -> new ArrayList<>()).add(o);
    }
    return groups.values().stream().map(this::withModel).toList();
  }

  private static String root(Map<String, String> parent, String key) {
    String at = key;
    while (!parent.computeIfAbsent(at, k -> k).equals(at)) {
      String above = parent.getOrDefault(at, at);
      parent.put(at, parent.getOrDefault(above, above)); // path compression
      at = above;
    }
    return at;
  }

  private SubHistory withModel(List<Operation> operations) {
    List<String> keys = History.of(operations).keys().stream().sorted().toList();
    Set<OperationType> types = operations.stream().map(Operation::type).collect(Collectors.toSet());
    String name = keys.stream().limit(4).collect(Collectors.joining(", "));
    if (types.contains(OperationType.ACQUIRE) || types.contains(OperationType.RELEASE)) {
      require(types, Set.of(OperationType.ACQUIRE, OperationType.RELEASE), "a lock");
      return new SubHistory(name, new Mutex(), List.of(Mutex.FREE), operations);
    }
    if (types.contains(OperationType.ADD) || types.contains(OperationType.MEMBERS)) {
      require(types, Set.of(OperationType.ADD, OperationType.MEMBERS), "a set");
      return new SubHistory(name, new GrowSet(), List.of(GrowSet.Elements.NONE), operations);
    }
    List<HistoryValue> values = starts(operations);
    if (!types.contains(OperationType.RENAME)) {
      return new SubHistory(name, new Register(), List.copyOf(values), operations);
    }
    List<List<HistoryValue>> choices = new ArrayList<>();
    long combinations = 1;
    for (int i = 0; i < keys.size(); i++) {
      boolean fits = combinations * values.size() <= MAX_STARTS;
      choices.add(fits ? values : List.of(start));
      combinations *= choices.get(i).size();
    }
    List<Object> starts = List.copyOf(Lists.cartesianProduct(choices));
    return new SubHistory(name, new RenameGroup(keys), starts, operations);
  }

  private static void require(Set<OperationType> types, Set<OperationType> allowed, String what) {
    for (OperationType type : types) {
      if (!allowed.contains(type)) {
        throw new IllegalArgumentException(
            what
                + " does not support "
                + type.word()
                + ", but this history uses it on the same key");
      }
    }
  }

  private List<HistoryValue> starts(List<Operation> operations) {
    Set<HistoryValue> seen = new LinkedHashSet<>(List.of(start));
    if (!startKnown) {
      operations.stream().map(Operation::seen).filter(Objects::nonNull).forEach(seen::add);
    }
    return List.copyOf(seen);
  }
}
