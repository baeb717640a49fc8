package sandstore.lab.history;

import static sandstore.lab.history.HistoryException.excerpt;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads JSON objects with Jepsen's field names: process, type, f, key, value, time, index. The
 * objects may be in an array or follow each other. Line breaks do not matter.
 */
final class JsonLinesFormat {
  private static final int MAX_DEPTH = 32;

  private static final JsonMapper JSON =
      JsonMapper.builder(
              JsonFactory.builder()
                  .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                  .streamReadConstraints(
                      StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
                  .build())
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .enable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
          .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  private final String file;
  private long line = 1;

  private JsonLinesFormat(String file) {
    this.file = file;
  }

  static void entries(String file, String text, Consumer<HistoryEntry> consumer) {
    new JsonLinesFormat(file).read(text, consumer);
  }

  private void read(String text, Consumer<HistoryEntry> consumer) {
    boolean array = false;
    try (JsonParser parser = JSON.createParser(text)) {
      for (JsonToken t = parser.nextToken(); t != null; t = parser.nextToken()) {
        line = parser.currentTokenLocation().getLineNr();
        if (t == JsonToken.START_OBJECT) {
          consumer.accept(entry(parser.readValueAsTree()));
        } else if (t == JsonToken.START_ARRAY && !array) {
          array = true;
        } else if (t == JsonToken.END_ARRAY) {
          array = false;
        } else {
          throw invalid("a history consists of objects: {\"process\": 0, \"type\": ..}");
        }
      }
    } catch (UnexpectedEndOfInputException e) {
      throw invalid("the file ends in the middle of what begins here");
    } catch (StreamConstraintsException e) {
      throw invalid(
          "brackets are nested more than " + MAX_DEPTH + " deep, or a number is too long");
    } catch (JacksonException e) {
      long where = e.getLocation() == null ? line : e.getLocation().getLineNr();
      throw new HistoryException(
          file, where, "this is not JSON: " + excerpt(e.getOriginalMessage(), 120));
    }
  }

  private HistoryException invalid(String problem) {
    return new HistoryException(file, line, problem);
  }

  private HistoryEntry entry(JsonNode node) {
    if (node.has("logger_name") && !node.has("process")) {
      throw invalid(
          "this is a log, not a history; Jepsen writes the history beside it: history.edn");
    }
    String process = word(node, "process");
    HistoryEntry.Type type = HistoryEntry.type(word(node, "type"));
    if (type == null) {
      throw invalid("\"type\" is one of invoke, ok, fail, info");
    }
    return new HistoryEntry(
        line,
        process,
        type,
        word(node, "f"),
        key(node.path("key")),
        value(node.path("value")),
        node.path("matched").asBoolean(true),
        node.path("index").canConvertToExactIntegral() ? node.path("index").asLong(-1) : -1,
        time(node.path("time")));
  }

  /** A word may be written as a keyword, {@code :read}. */
  private String word(JsonNode node, String name) {
    JsonNode value = node.path(name);
    if (!value.isString() && !value.canConvertToExactIntegral()) {
      throw invalid("this object has no \"" + name + "\"");
    }
    String word = value.isString() ? value.asString("") : number(value);
    return word.startsWith(":") ? word.substring(1) : word;
  }

  private static String key(JsonNode key) {
    if (key.isMissingNode() || key.isNull()) {
      return "";
    }
    return key.isString() ? key.asString("") : key.isNumber() ? number(key) : key.toString();
  }

  /** Some programs write each number with a point: {@code 1.0} is {@code 1}. */
  private static String number(JsonNode node) {
    return node.canConvertToExactIntegral() ? node.bigIntegerValue().toString() : node.asString("");
  }

  private @Nullable BigDecimal time(JsonNode time) {
    if (time.isMissingNode() || time.isNull()) {
      return null;
    }
    BigDecimal moment =
        time.isNumber()
            ? time.decimalValue()
            : FileTime.of(time.isString() ? time.asString("") : "");
    if (moment == null) {
      throw invalid("\"time\" is a number, or a date such as 2026-03-01T10:15:30.123Z");
    }
    return moment;
  }

  /** Converts to the form of {@link HistoryEntry#value}. */
  private static @Nullable Object value(JsonNode node) {
    if (node.isMissingNode() || node.isNull()) {
      return null;
    }
    if (node.isArray()) {
      List<@Nullable Object> values = new ArrayList<>(node.size());
      node.forEach(element -> values.add(value(element)));
      return values;
    }
    if (node.isObject()) {
      return Map.of(); // no operation accepts a map, so its content does not matter
    }
    if (node.isNumber()) {
      return HistoryValue.number(number(node));
    }
    return node.isString()
        ? HistoryValue.text(node.stringValue())
        : HistoryValue.word(node.asString(""));
  }
}
