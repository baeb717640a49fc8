package sandstore.lab.history;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts the EDN maps of Jepsen, Knossos and Porcupine to entries. */
final class EdnFormat {
  /** The keyword for an empty register. In EDN histories, {@code nil} means "any value". */
  static final String ABSENT = "absent";

  private static final HistoryValue ABSENT_KEYWORD = HistoryValue.word(ABSENT);

  private EdnFormat() {}

  static HistoryEntry entry(String file, int line, Map<?, ?> map) {
    if (!(map.get("process") instanceof HistoryValue p)) {
      throw new HistoryException(file, line, "this map has no :process");
    }
    if (!(map.get("f") instanceof HistoryValue f)) {
      throw new HistoryException(file, line, "this map has no :f (the operation)");
    }
    HistoryEntry.Type type =
        map.get("type") instanceof HistoryValue t ? HistoryEntry.type(t.text()) : null;
    if (type == null) {
      throw new HistoryException(file, line, "this map has no :type of invoke, ok, fail, info");
    }
    BigDecimal index = number(map.get("index"));
    return new HistoryEntry(
        line,
        map.get("client") instanceof HistoryValue client ? client.text() : p.text(),
        type,
        f.text(),
        map.get("key") == null ? "" : KeyTuples.name(map.get("key")),
        absent(map.get("value")),
        !(map.get("matched") instanceof HistoryValue m && m.text().equals("false")),
        index == null || index.signum() < 0 || index.precision() > 18 ? -1 : index.longValue(),
        number(map.get("time")));
  }

  /** Replaces {@code :absent} by {@link HistoryValue#NIL}. */
  private static @Nullable Object absent(@Nullable Object value) {
    if (value instanceof List<?> list) {
      return list.stream().map(EdnFormat::absent).toList();
    }
    return ABSENT_KEYWORD.equals(value) ? HistoryValue.NIL : value;
  }

  private static @Nullable BigDecimal number(@Nullable Object value) {
    return value instanceof HistoryValue v ? FileTime.of(v.text()) : null;
  }
}
