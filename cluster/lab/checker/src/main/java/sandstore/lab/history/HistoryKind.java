package sandstore.lab.history;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Recognizes histories of objects that the checker does not support, for a clear error. */
final class HistoryKind {
  static final String SUPPORTED =
      "check judges registers (read, write, cas), keys (get, put, append, rename), sets (add, read)"
          + " and locks (acquire, release)";

  private static final Set<String> STEPS = Set.of("r", "w", "append", "read", "write");

  private HistoryKind() {}

  /**
   * @throws HistoryException if the history is of an unsupported object; the message names it
   */
  static void require(String file, List<HistoryEntry> entries) {
    for (HistoryEntry e : entries) {
      String kind = e.nemesis() ? "" : unsupportedKind(e);
      if (!kind.isEmpty()) {
        throw new HistoryException(
            file, e.line(), "this is a history of " + kind + "; " + SUPPORTED);
      }
    }
  }

  private static String unsupportedKind(HistoryEntry entry) {
    List<?> steps = entry.value() instanceof List<?> list ? list : List.of();
    if (entry.verb().equals("txn")
        || (!steps.isEmpty() && steps.stream().allMatch(HistoryKind::isStep))) {
      return "transactions (list-append or rw-register), which Elle judges";
    }
    String kind =
        switch (entry.verb()) {
          case "enqueue", "dequeue", "drain" -> "a queue";
          case "push", "pop" -> "a stack or a queue";
          case "send", "poll", "subscribe", "assign" -> "a log with offsets, such as Kafka's";
          case "inc", "increment", "dec", "decrement" -> "a counter";
          case "transfer" -> "bank accounts";
          case "broadcast" -> "a broadcast";
          case "generate" -> "unique ids";
          case "echo" -> "an echo service";
          case "remove" -> "a set from which elements are removed";
          default -> "";
        };
    return kind.isEmpty() ? "" : kind + " (" + entry.verb() + ")";
  }

  /** Whether a value is a step of a transaction, such as {@code [:append 2 3]}. */
  private static boolean isStep(@Nullable Object value) {
    return value instanceof List<?> parts
        && parts.size() == 3
        && parts.get(0) instanceof HistoryValue verb
        && STEPS.contains(verb.text());
  }
}
