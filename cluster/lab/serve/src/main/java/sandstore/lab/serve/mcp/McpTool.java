// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve.mcp;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import sandstore.lab.attach.ConfinedSession;

/** Something that an assistant can call. */
interface McpTool {
  String name();

  String description();

  boolean readOnly();

  List<ToolParameter> parameters();

  /**
   * Checks the arguments, and returns the work to do on a lab.
   *
   * @throws sandstore.lab.syntax.UsageException if a value does not fit its parameter
   */
  Function<ConfinedSession, ToolAnswer> prepare(Map<String, Object> arguments);

  /** The entry in {@code tools/list}, which has one form in all revisions. */
  default Map<String, Object> definition() {
    Map<String, Object> properties = new LinkedHashMap<>();
    parameters().forEach(parameter -> properties.put(parameter.name(), parameter.schema()));
    List<String> required =
        parameters().stream().filter(ToolParameter::required).map(ToolParameter::name).toList();
    var schema =
        Map.of(
            "type",
            "object",
            "properties",
            properties,
            "required",
            required,
            "additionalProperties",
            false);
    var hints =
        Map.of("readOnlyHint", readOnly(), "destructiveHint", !readOnly(), "openWorldHint", false);
    return Map.of(
        "name",
        name(),
        "description",
        description(),
        "inputSchema",
        new TreeMap<>(schema),
        "annotations",
        hints);
  }
}
