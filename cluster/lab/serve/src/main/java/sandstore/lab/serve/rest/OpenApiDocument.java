package sandstore.lab.serve.rest;

import com.google.common.io.Resources;
import java.io.IOException;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import sandstore.lab.CommandSource.Access;
import sandstore.lab.Lab;
import sandstore.lab.Permissions;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Describes the API in OpenAPI 3. The paths are a resource file; each command that may run over the
 * network adds an example and its arguments.
 */
final class OpenApiDocument {
  private OpenApiDocument() {}

  static byte[] of(Lab lab) throws IOException {
    JsonMapper json = JsonMapper.shared();
    JsonNode document =
        json.readTree(
            Resources.toByteArray(Resources.getResource(OpenApiDocument.class, "openapi.json")));
    ObjectNode examples =
        document.withObject("/paths/~1api~1run/post/requestBody/content/text~1plain/examples");
    for (String name : lab.commands()) {
      CommandSpec command = lab.spec(name).orElseThrow();
      if (Permissions.allows(Access.REMOTE, command)) {
        String line =
            Stream.of(command.usageMessage().footer())
                .filter(l -> l.startsWith("  " + name))
                .findFirst()
                .orElse(name)
                .strip();
        examples
            .putObject(name)
            .put("summary", String.join(" ", command.usageMessage().description()))
            .put("description", arguments(command))
            .put("value", line)
            .put("x-read-only", Permissions.allows(Access.REMOTE_READ_ONLY, command));
      }
    }
    return json.writerWithDefaultPrettyPrinter().writeValueAsBytes(document);
  }

  private static String arguments(CommandSpec command) {
    StringBuilder list = new StringBuilder();
    for (var argument : command.args()) {
      String name = argument instanceof OptionSpec option ? option.longestName() + " " : "";
      String label = argument.arity().max() == 0 ? "" : argument.paramLabel();
      list.append(
          "- `" + (name + label).strip() + "`: " + String.join(" ", argument.description()) + "\n");
    }
    return list.toString();
  }
}
