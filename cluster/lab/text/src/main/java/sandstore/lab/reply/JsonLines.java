package sandstore.lab.reply;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import sandstore.wire.NodeId;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;

/**
 * Formats replies for programs. Each reply is one line with one JSON object, which begins with
 * {@code "v"}, the version of this format, and {@code "kind"}. Thread-safe.
 *
 * <p>Loading Jackson takes a noticeable time, so a result that is shown as text must not use this
 * class.
 */
public final class JsonLines {
  /** Increases when a field is removed or changes its meaning, not when a field is added. */
  public static final int VERSION = 1;

  /**
   * Reads and writes records as {@link ResultKind} describes. It removes the styles from all
   * strings, except from those that are {@link Verbatim}.
   */
  public static final ObjectMapper MAPPER =
      JsonMapper.builderWithJackson2Defaults()
          .addModule(
              new SimpleModule()
                  .addSerializer(String.class, new WithoutStyles())
                  .addSerializer(NodeId.class, ToStringSerializer.instance)
                  .addSerializer(Path.class, ToStringSerializer.instance))
          .changeDefaultPropertyInclusion(_ ->
              JsonInclude.Value.construct(JsonInclude.Include.NON_NULL, JsonInclude.Include.ALWAYS))
          .enable(EnumFeature.WRITE_ENUMS_TO_LOWERCASE)
          .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
          .disable(MapperFeature.SORT_CREATOR_PROPERTIES_FIRST)
          .changeDefaultVisibility(rules -> rules.withIsGetterVisibility(Visibility.NONE))
          .disable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .build();

  /** Changes no string. */
  private static final ObjectMapper PLAIN = JsonMapper.builderWithJackson2Defaults().build();

  private JsonLines() {}

  private static final class WithoutStyles extends ValueSerializer<String> {
    @Override
    public void serialize(String text, JsonGenerator json, SerializationContext provider) {
      json.writeString(Style.strip(text));
    }
  }

  static final class Unchanged extends ValueSerializer<Object> {
    @Override
    public void serialize(Object value, JsonGenerator json, SerializationContext provider) {
      PLAIN.writeValue(json, value);
    }
  }

  /** The line of a result, without a line end. */
  public static String line(Reply.Result result) {
    Map<String, Object> all = new LinkedHashMap<>();
    all.put("v", VERSION);
    all.put("kind", result.kind());
    result.fields().forEach(all::putIfAbsent);
    return PLAIN.writeValueAsString(all);
  }

  /** A record as strings, numbers, booleans, and lists and maps of these. */
  public static Map<String, Object> fields(Record value) {
    return MAPPER.convertValue(value, new TypeReference<>() {});
  }
}
