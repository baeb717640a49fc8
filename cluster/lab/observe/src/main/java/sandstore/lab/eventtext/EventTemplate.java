package sandstore.lab.eventtext;

import com.google.common.base.CaseFormat;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import sandstore.lab.reply.ByteSizes;
import sandstore.proto.ChunkId;
import sandstore.proto.Event;
import sandstore.wire.text.English;

/**
 * Puts the fields of an event into a sentence. Fields have their names from {@code events.proto}.
 *
 * <ul>
 *   <li>{@code {self}} is the node that reported the event.
 *   <li>{@code {term}} and {@code {work.total}} are fields of the event's kind.
 *   <li>{@code {voters_list}} is the repeated field {@code voters}, with commas.
 *   <li>{@code {bytes:byte}} is a count with its noun: "1 byte", "2 bytes", "2.0 KiB".
 *   <li>{@code [: {reason}]} is left out when its field is 0 or empty.
 * </ul>
 */
record EventTemplate(Event event) {
  /** The generated getters by field name. Protobuf's descriptors take much longer to load. */
  private static final Map<Class<?>, Map<String, Method>> GETTERS = new ConcurrentHashMap<>();

  /** The template must be a constant. Text from an event may contain braces and brackets. */
  String fill(String template) {
    StringBuilder out = new StringBuilder();
    int optionalStart = 0;
    boolean set = false;
    for (int i = 0; i < template.length(); i++) {
      switch (template.charAt(i)) {
        case '[' -> optionalStart = out.length();
        case ']' -> out.setLength(set ? out.length() : optionalStart);
        case '{' -> {
          int end = template.indexOf('}', i);
          String[] parts = template.substring(i + 1, end).split(":", 2);
          Object value = parts[0].equals("self") ? event.getNode() : field(parts[0]);
          String text = plain(value);
          set = value instanceof Number number ? number.longValue() != 0 : !text.isEmpty();
          out.append(parts.length == 1 ? text : amount(Long.parseLong(text), parts[1]));
          i = end;
        }
        default -> out.append(template.charAt(i));
      }
    }
    return out.toString();
  }

  private Object field(String path) {
    Object value = get(event, event.getKindCase().name());
    for (String name : path.split("\\.", -1)) {
      value = get(value, name);
    }
    return value;
  }

  private static Object get(Object message, String field) {
    var getters = GETTERS.computeIfAbsent(message.getClass(), type -> new ConcurrentHashMap<>());
    try {
      Method getter = getters.get(field);
      if (getter == null) {
        String name = CaseFormat.LOWER_UNDERSCORE.to(CaseFormat.UPPER_CAMEL, field);
        getter = message.getClass().getDeclaredMethod("get" + name);
        getters.put(field, getter);
      }
      return getter.invoke(message);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("a template names the unknown field " + field, e);
    }
  }

  private String plain(Object value) {
    if (value instanceof ChunkId id) {
      return ChunkSentences.name(event, id)
          + (event.getPath().isEmpty() ? " of upload " + id.getUpload() : "")
          + ChunkSentences.attempt(id);
    }
    return value instanceof List<?> list
        ? list.stream().map(String::valueOf).collect(Collectors.joining(", "))
        : value.toString();
  }

  private static String amount(long count, String noun) {
    return noun.equals("byte") && count >= 1024 ? ByteSizes.of(count) : English.count(count, noun);
  }
}
