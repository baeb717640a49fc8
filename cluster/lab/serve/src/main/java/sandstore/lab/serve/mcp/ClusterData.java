// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve.mcp;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Collects the replies of one command. Results have the fields of {@code --json}, but an event has
 * the id that the learner sees. Thread-safe.
 */
final class ClusterData {
  private static final List<String> EVENT_NUMBERS = List.of("order", "event");

  private final boolean withText;
  private final List<JsonNode> results = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  ClusterData(boolean withText) {
    this.withText = withText;
  }

  synchronized void add(Reply reply) {
    if (reply instanceof Reply.Result result) {
      ObjectNode fields = McpJson.JACKSON.valueToTree(result.fields());
      nameEvents(fields);
      // A model must not take a waiting write for a finished one.
      if (withText || result.kind().equals("job")) {
        result.text().stream().map(Style::strip).forEach(fields.putArray("lines")::add);
      }
      results.add(fields);
    } else if (reply instanceof Reply.Note note) {
      notes.add(Style.strip(note.text()));
    }
  }

  private static void nameEvents(JsonNode value) {
    value.forEach(ClusterData::nameEvents);
    for (String name : EVENT_NUMBERS) {
      if (value instanceof ObjectNode object && object.path(name).isIntegralNumber()) {
        object.put("eventId", "e" + object.remove(name).asLong());
      }
    }
  }

  synchronized Map<String, Object> fields() {
    return Map.of("results", List.copyOf(results), "notes", List.copyOf(notes));
  }
}
