package sandstore.lab.history;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One entry of a saved history: a client invoked an operation, or got its answer.
 *
 * @param line in the file, from 1
 * @param verb the name of the operation in the file, such as {@code put}
 * @param key empty if the history has only one object
 * @param value null for nil, a {@link HistoryValue}, a {@link List} of these, or a map
 * @param matched false if the file says that a compare-and-set found another value
 * @param index the index in the file; -1 if there is none
 * @param time in the unit of the file; null if there is none
 */
record HistoryEntry(
    long line,
    String process,
    Type type,
    String verb,
    String key,
    @Nullable Object value,
    boolean matched,
    long index,
    @Nullable BigDecimal time) {
  enum Type {
    INVOKE,
    OK,
    FAIL,
    INFO
  }

  /** The type of this name; null if there is none. */
  static @Nullable Type type(String word) {
    return switch (word) {
      case "invoke" -> Type.INVOKE;
      case "ok" -> Type.OK;
      case "fail" -> Type.FAIL;
      case "info" -> Type.INFO;
      default -> null;
    };
  }

  boolean invokes() {
    return type == Type.INVOKE;
  }

  /** Whether the entry comes from the fault injector. */
  boolean nemesis() {
    return process.equals("nemesis");
  }

  HistoryEntry with(String otherKey, @Nullable Object otherValue) {
    return new HistoryEntry(line, process, type, verb, otherKey, otherValue, matched, index, time);
  }

  /** The time in nanoseconds; -1 if it is missing or is not an integer. */
  long nanos() {
    BigDecimal t = time;
    return t == null || t.scale() > 0 || t.signum() < 0 || t.precision() - t.scale() > 18
        ? -1
        : t.longValue();
  }

  /** The value; nil if it is missing, null if it is a list or a map. */
  @Nullable HistoryValue single() {
    return value == null ? HistoryValue.NIL : value instanceof HistoryValue v ? v : null;
  }

  /** The values of a list; null if one of them is not a plain value. */
  @Nullable List<HistoryValue> several() {
    if (!(value instanceof List<?> list)) {
      return null;
    }
    List<HistoryValue> values = new ArrayList<>(list.size());
    for (Object element : list) {
      if (element != null && !(element instanceof HistoryValue)) {
        return null;
      }
      values.add(element == null ? HistoryValue.NIL : (HistoryValue) element);
    }
    return values;
  }
}
