// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve.mcp;

import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import sandstore.lab.CommandCatalog;

/** Shows a test of another package which commands and options the acting key of MCP gets. */
public final class McpOffers {
  private McpOffers() {}

  public static boolean has(CommandCatalog catalog, CommandSpec command) {
    return tool(catalog, command).isPresent();
  }

  public static boolean has(CommandCatalog catalog, CommandSpec command, OptionSpec option) {
    return tool(catalog, command).stream()
        .flatMap(tool -> tool.parameters().stream())
        .anyMatch(parameter -> parameter.spec().equals(option));
  }

  private static Optional<McpTool> tool(CommandCatalog catalog, CommandSpec command) {
    return McpCatalog.of(catalog::spec, true)
        .tool(new CommandTool(command).name())
        .filter(CommandTool.class::isInstance);
  }
}
