// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.part.example;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A JSON object. The JDK has none, and a part needs no library. */
public final class PartJson {
  /** The lab writes no blanks between values, and no escapes in texts. */
  private static final Pattern TOKEN = Pattern.compile("\"[^\"]*\"|[-+.0-9E]+|[\\[\\]{}]");

  private final Map<String, Object> fields = new LinkedHashMap<>();

  /** Sets a field to a text, a number, or a collection of them. */
  public PartJson with(String field, Object value) {
    fields.put(field, value);
    return this;
  }

  /** A field that is a text. */
  public String text(String field) {
    return (String) get(field);
  }

  /** A field that is a number. */
  public double number(String field) {
    return (Double) get(field);
  }

  /** A field that is a list of String, Double or PartJson. The caller may change the result. */
  public <T> List<T> list(String field, Class<T> type) {
    return new ArrayList<>(((List<?>) get(field)).stream().map(type::cast).toList());
  }

  private Object get(String field) {
    return Objects.requireNonNull(
        fields.get(field), () -> "no field " + field + " in " + fields.keySet());
  }

  static PartJson parse(String line) {
    Iterator<String> tokens = TOKEN.matcher(line).results().map(MatchResult::group).iterator();
    return (PartJson) value(tokens.next(), tokens);
  }

  private static Object value(String first, Iterator<String> rest) {
    if (first.equals("{")) {
      PartJson object = new PartJson();
      for (String name = rest.next(); !name.equals("}"); name = rest.next()) {
        object.with((String) value(name, rest), value(rest.next(), rest));
      }
      return object;
    }
    if (first.equals("[")) {
      List<Object> items = new ArrayList<>();
      for (String item = rest.next(); !item.equals("]"); item = rest.next()) {
        items.add(value(item, rest));
      }
      return items;
    }
    return first.startsWith("\"") ? first.substring(1, first.length() - 1) : Double.valueOf(first);
  }

  @Override
  public String toString() {
    return fields.entrySet().stream()
        .map(field -> write(field.getKey()) + ":" + write(field.getValue()))
        .collect(Collectors.joining(",", "{", "}"));
  }

  private static String write(Object value) {
    if (value instanceof Collection<?> items) {
      return items.stream().map(PartJson::write).collect(Collectors.joining(",", "[", "]"));
    }
    if (value instanceof String text) {
      return '"' + text.replaceAll("\\p{Cntrl}", " ").replaceAll("[\"\\\\]", "\\\\$0") + '"';
    }
    return String.valueOf(value);
  }
}
