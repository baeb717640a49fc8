// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.mcp;

import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.databind.node.StringNode;

/** Writes a command in the forms in which common assistants take a server. Pure. */
final class AssistantSettings {
  private AssistantSettings() {}

  static String of(List<String> command) {
    String shell =
        command.stream().map(AssistantSettings::shellWord).collect(Collectors.joining(" "));
    List<String> words = command.stream().map(word -> new StringNode(word).toString()).toList();
    String json = "\"command\": " + words.get(0) + ", \"args\": " + words.subList(1, words.size());
    return """
    Claude Code, in a shell:
      claude mcp add sandstore -- %1$s

    Codex, in a shell:
      codex mcp add sandstore -- %1$s

    Claude Desktop (claude_desktop_config.json), Cursor (.cursor/mcp.json),
    Gemini CLI (.gemini/settings.json):
      {"mcpServers": {"sandstore": {%2$s}}}

    VS Code (.vscode/mcp.json):
      {"servers": {"sandstore": {"type": "stdio", %2$s}}}
    """
        .formatted(shell, json);
  }

  private static String shellWord(String word) {
    return word.matches("[\\w./=-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
