package sandstore.lab.history;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Locale;
import java.util.stream.Collectors;
import sandstore.lab.history.HistoryRows.Row;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes a history for other checkers, which then give the same verdict: Jepsen and Knossos ({@code
 * edn}), Porcupine ({@code kv-line}, {@code jepsen-log}), and any program ({@code jsonl}).
 */
public final class HistoryWriter {
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  private HistoryWriter() {}

  /**
   * Writes a history in a format, without its {@link PrivateContents}.
   *
   * @param start the initial value of each key
   * @throws IllegalArgumentException if the format cannot express the history
   */
  public static void write(
      HistoryFormat format, History recorded, HistoryValue start, Appendable out)
      throws IOException {
    History history = PrivateContents.removeFrom(recorded);
    switch (format) {
      case EDN -> edn(history, start, out);
      case JSON_LINES -> jsonLines(history, start, out);
      case KV_LINE -> new PorcupineWriter(history, out).keyed(start);
      case JEPSEN_LOG -> new PorcupineWriter(history, out).register(start);
    }
  }

  /** Writes JSON lines, with nil as the initial value. */
  public static void jsonLines(History history, Appendable out) throws IOException {
    write(HistoryFormat.JSON_LINES, history, HistoryValue.NIL, out);
  }

  private static void jsonLines(History history, HistoryValue start, Appendable out)
      throws IOException {
    int index = 0;
    for (Row row : new HistoryRows(history).all(start.isNil() ? null : start)) {
      out.append(json(row, index++)).append('\n');
    }
  }

  private static String json(Row row, int index) {
    ObjectNode node = JSON.objectNode();
    node.put("process", row.client()).put("type", row.type()).put("f", row.word());
    if (!row.key().isEmpty()) {
      node.put("key", row.key());
    }
    if (row.list()) {
      node.putArray("value").addAll(row.values().stream().map(HistoryWriter::json).toList());
    } else if (!row.values().isEmpty()) {
      node.set("value", json(row.values().get(0)));
    }
    if (row.mismatch()) {
      node.put("matched", false);
    }
    if (row.nanos() >= 0) {
      node.put("time", row.nanos());
    }
    return escapeSurrogates(node.put("index", index).toString());
  }

  private static JsonNode json(HistoryValue value) {
    String text = value.text();
    return switch (value.kind()) {
      case NIL -> JSON.nullNode();
      case NUMBER ->
          text.matches("-?[0-9]+")
              ? JSON.numberNode(new BigInteger(text))
              : text.matches("-?[0-9]+\\.[0-9]+")
                  ? JSON.numberNode(new BigDecimal(text))
                  : JSON.stringNode(text);
      case TEXT -> JSON.stringNode(text);
      case WORD ->
          text.matches("true|false")
              ? JSON.booleanNode(text.equals("true"))
              : JSON.stringNode(":" + text);
    };
  }

  /**
   * Writes one map on each line. With one key, values are plain, as Knossos expects. With several
   * keys, each value is a pair of key and value, as in Jepsen's independent keys. Nil becomes
   * {@code :absent}, because Knossos ignores a read of nil.
   */
  private static void edn(History history, HistoryValue start, Appendable out) throws IOException {
    boolean pairs = history.keys().size() > 1;
    int index = 0;
    for (Row row : new HistoryRows(history).all(start)) {
      out.append(edn(row, pairs, index++)).append('\n');
    }
  }

  private static String edn(Row row, boolean pairs, int index) {
    StringBuilder out = new StringBuilder("{:index ").append(index);
    if (row.nanos() >= 0) {
      out.append(", :time ").append(row.nanos());
    }
    out.append(", :type :").append(row.type()).append(", :process ");
    boolean nemesis = row.process() < 0;
    out.append(nemesis ? ":nemesis" : Integer.toString(row.process()));
    if (!nemesis && !row.client().equals(Integer.toString(row.process()))) {
      out.append(", :client ").append(quoted(row.client()));
    }
    out.append(", :f :").append(row.word());
    if (!row.key().isEmpty() && !pairs) {
      out.append(", :key ").append(quoted(row.key()));
    }
    String value = ednValue(row);
    boolean pair = pairs && !nemesis;
    out.append(", :value ")
        .append(pair ? "[" + quoted(row.key()) + " " + value + "]" : value)
        .append(row.mismatch() ? ", :matched false}" : "}");
    return out.toString();
  }

  private static String ednValue(Row row) {
    String values = row.values().stream().map(HistoryWriter::edn).collect(Collectors.joining(" "));
    return row.list() ? "[" + values + "]" : values.isEmpty() ? "nil" : values;
  }

  private static String edn(HistoryValue value) {
    return switch (value.kind()) {
      case NIL -> ":" + EdnFormat.ABSENT;
      case NUMBER -> value.text();
      case WORD -> ":" + value.text();
      case TEXT -> quoted(value.text());
    };
  }

  static String quoted(String text) {
    StringBuilder out = new StringBuilder("\"");
    for (char c : text.toCharArray()) {
      switch (c) {
        case '"', '\\' -> out.append('\\').append(c);
        case '\n' -> out.append("\\n");
        default -> out.append(c < ' ' || c == '\ufeff' ? escape(c) : String.valueOf(c));
      }
    }
    return escapeSurrogates(out.append('"').toString());
  }

  /** UTF-8 cannot encode an unpaired surrogate, but both formats can escape it. */
  private static String escapeSurrogates(String written) {
    StringBuilder out = new StringBuilder(written.length());
    for (char c : written.toCharArray()) {
      out.append(Character.isSurrogate(c) ? escape(c) : String.valueOf(c));
    }
    return out.length() == written.length() ? written : out.toString();
  }

  private static String escape(char c) {
    return String.format(Locale.ROOT, "\\u%04x", (int) c);
  }
}
