package sandstore.shell;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Which fields an answer in JSON Lines has, and of which types: {@code status nodes[].id str}.
 * Names of nodes and calls that stand as fields are written {@code NODE} and {@code CALL}.
 */
final class JsonFields {
  private static final ObjectMapper JSON = new ObjectMapper();

  private JsonFields() {}

  static Set<String> of(Stream<String> lines) {
    Set<String> fields = new TreeSet<>();
    lines
        .filter(line -> line.startsWith("{"))
        .map(JsonFields::read)
        .forEach(node -> add(node.path("kind").asString(), "", node, fields));
    return fields;
  }

  private static JsonNode read(String line) {
    try {
      return JSON.readTree(line);
    } catch (JacksonException e) {
      throw new AssertionError(line, e);
    }
  }

  private static void add(String kind, String path, JsonNode node, Set<String> fields) {
    if (node.isObject()) {
      for (Map.Entry<String, JsonNode> field : node.properties()) {
        String name = field.getKey().replaceFirst("^node[0-9]+$", "NODE");
        String below = path.equals("counts") ? "counts.CALL" : path + "." + name;
        add(kind, path.isEmpty() ? name : below, field.getValue(), fields);
      }
    } else if (node.isArray()) {
      fields.add(kind + " " + path + "[] ?");
      node.forEach(one -> add(kind, path + "[]", one, fields));
    } else if (!node.isNull()) {
      String type = node.isNumber() ? "number" : node.isBoolean() ? "bool" : "str";
      fields.add(kind + " " + path + " " + type);
    }
  }

  /** The fields of a list that has a kind in a line, and its fields in the lines below. */
  static Set<String> listed(List<String> lines) {
    Set<String> fields = new TreeSet<>();
    String kind = "";
    for (String line : lines) {
      if (line.startsWith("  ")) {
        fields.add(kind + " " + line.strip());
      } else {
        kind = line;
      }
    }
    return fields;
  }
}
