package sandstore.lab.history;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import sandstore.lab.history.HistoryRows.Row;

/**
 * Writes the two formats that Porcupine reads. They have numbered processes and no outcomes. So the
 * writer omits operations that did not happen, and reads without an answer. For Porcupine too, an
 * invocation without an answer may take effect at any later time.
 */
final class PorcupineWriter {
  private final History history;
  private final Appendable out;

  PorcupineWriter(History whole, Appendable out) {
    history = History.of(whole.operations().stream().filter(Operation::affectsVerdict).toList());
    this.out = out;
  }

  /** Writes {@code kv-line}: get, put and append on text. The initial text of each key is empty. */
  void keyed(HistoryValue start) throws IOException {
    require("kv-line", Set.of(OperationType.READ, OperationType.WRITE, OperationType.APPEND));
    Map<String, HistoryValue> texts = new HashMap<>();
    boolean empty = start.isNil() || start.equals(HistoryValue.text(""));
    for (Row row : new HistoryRows(history).all(empty ? null : start)) {
      String verb = Map.of("read", "get", "write", "put").getOrDefault(row.word(), row.word());
      String value = "nil";
      if (!row.values().isEmpty()) {
        HistoryValue one = row.values().get(0);
        HistoryValue other = texts.putIfAbsent(one.text(), one);
        if (other != null && !other.equals(one)) {
          throw new IllegalArgumentException(
              "kv-line holds text only, in which " + one + " and " + other + " are the same");
        }
        value = HistoryWriter.quoted(one.text());
      }
      out.append("{:process " + row.process() + ", :type :" + row.type() + ", :f :" + verb)
          .append(", :key " + HistoryWriter.quoted(row.key()) + ", :value " + value + "}\n");
    }
  }

  /** Writes {@code jepsen-log}: one register of numbers. Other values are replaced by numbers. */
  void register(HistoryValue start) throws IOException {
    require("jepsen-log", Set.of(OperationType.READ, OperationType.WRITE, OperationType.CAS));
    if (history.keys().size() > 1) {
      throw new IllegalArgumentException(
          "jepsen-log holds one key only; save into a folder to get a file for each key");
    }
    List<Row> all = new HistoryRows(history).all(start);
    boolean numbers =
        all.stream()
            .flatMap(r -> r.values().stream())
            .allMatch(v -> v.kind() == HistoryValue.Kind.NUMBER && v.text().matches("[0-9]{1,9}"));
    Map<HistoryValue, String> names = new HashMap<>();
    for (Row row : all) {
      List<String> values =
          row.values().stream()
              .map(v -> numbers ? v.text() : names.computeIfAbsent(v, n -> "" + names.size()))
              .toList();
      String value = values.isEmpty() ? "nil" : String.join(" ", values);
      out.append("INFO  jepsen.util - " + row.process() + "\t:" + row.type() + "\t:" + row.word())
          .append("\t" + (row.list() ? "[" + value + "]" : value) + "\n");
    }
  }

  private void require(String format, Set<OperationType> known) {
    for (Operation o : history.operations()) {
      if (!known.contains(o.type())) {
        throw new IllegalArgumentException(
            format + " does not know the operation " + o.type().word() + "; edn and jsonl do");
      }
    }
  }
}
