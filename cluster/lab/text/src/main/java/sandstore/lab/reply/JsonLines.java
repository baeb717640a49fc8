package sandstore.lab.reply;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Formats replies for programs. Each reply is one line with one JSON object, which begins with
 * {@code "v"}, the version of this format, and {@code "kind"}. Thread-safe.
 */
public final class JsonLines {
  /** Increases when a field is removed or changes its meaning, not when a field is added. */
  public static final int VERSION = 1;

  private static final ObjectMapper MAPPER = new ObjectMapper();

  private JsonLines() {}

  public static String line(Reply.Result result) {
    return line(result.kind(), result.fields());
  }

  /** Sorts maps that have no order of their own, so that lines can be compared. */
  private static Map<String, Object> inOrder(Map<?, ?> fields) {
    boolean ordered = fields instanceof LinkedHashMap || fields instanceof SortedMap;
    Map<String, Object> all = ordered ? new LinkedHashMap<>() : new TreeMap<>();
    fields.forEach((key, value) -> all.put(String.valueOf(key), inOrder(value)));
    return all;
  }

  private static Object inOrder(Object value) {
    if (value instanceof Map<?, ?> map) {
      return inOrder(map);
    }
    return value instanceof List<?> list
        ? list.stream().map(JsonLines::inOrder).collect(Collectors.toList())
        : value;
  }

  public static String line(String kind, Map<String, ?> fields) {
    Map<String, Object> all = new LinkedHashMap<>();
    all.put("v", VERSION);
    all.put("kind", kind);
    inOrder(fields).forEach(all::putIfAbsent);
    try {
      return MAPPER.writeValueAsString(all);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException("a reply of kind " + kind + " is not JSON", e);
    }
  }
}
