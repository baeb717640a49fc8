package sandstore.lab.history;

import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Supports histories in which each value is a pair of key and value. Jepsen's independent keys and
 * Maelstrom's {@code lin-kv} write them: {@code [7 3]}, {@code [7 nil]}, {@code [7 [3 4]]}.
 */
final class KeyTuples {
  private KeyTuples() {}

  /** Splits the values into key and value, if all of them are pairs. */
  static List<HistoryEntry> split(List<HistoryEntry> entries) {
    boolean pairs = false;
    for (HistoryEntry e : entries) {
      // The answer of a failed operation may have any value.
      if (e.nemesis() || e.value() == null || !(e.invokes() || e.type() == HistoryEntry.Type.OK)) {
        continue;
      }
      if (!e.key().isEmpty() || !(e.value() instanceof List<?> list) || list.size() != 2) {
        return entries;
      }
      // A compare-and-set has two values even without a key.
      pairs |= e.invokes() && (!e.verb().equals("cas") || list.get(1) instanceof List<?>);
    }
    return pairs ? entries.stream().map(KeyTuples::split).toList() : entries;
  }

  private static HistoryEntry split(HistoryEntry e) {
    return !e.nemesis() && e.value() instanceof List<?> list && list.size() == 2
        ? e.with(name(list.get(0)), list.get(1))
        : e;
  }

  /** A key as text; a key may be a list itself. */
  static String name(@Nullable Object key) {
    if (key instanceof List<?> list) {
      return list.stream().map(KeyTuples::name).collect(Collectors.joining(" ", "[", "]"));
    }
    return key instanceof HistoryValue v && !v.isNil() ? v.text() : "nil";
  }
}
