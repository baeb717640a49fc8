// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve.mcp;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import sandstore.lab.CommandCatalog;
import sandstore.lab.CommandSource.Access;
import sandstore.lab.Permissions;
import sandstore.lab.Rights;
import sandstore.lab.StartedJobs;
import sandstore.lab.attach.ConfinedSession;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.text.TypographicCharacters;

/**
 * A command as a tool. Whatever the arguments are:
 *
 * <ul>
 *   <li>The line is one command, because each word is quoted.
 *   <li>No value becomes an option, because parameters follow {@code --}.
 *   <li>The command uses no local file.
 * </ul>
 */
final class CommandTool implements McpTool {
  /** Their text says more than their fields. */
  private static final Set<String> WITH_TEXT = Set.of("status", "votes", "heal");

  private final CommandSpec command;
  private final Map<String, ToolParameter> parameters = new LinkedHashMap<>();

  CommandTool(CommandSpec command) {
    this.command = command;
    for (ArgSpec spec : command.args()) {
      if (!(spec instanceof OptionSpec option)
          || Permissions.allows(Access.REMOTE, command, option)) {
        ToolParameter parameter = ToolParameter.of(spec);
        parameters.put(parameter.name(), parameter);
      }
    }
    parameters.keySet().removeAll(Set.of("local", "long"));
    parameters.values().removeIf(parameter -> parameter.spec().hidden());
    if (command.name().equals("put")) {
      parameters.remove("recursive");
      parameters.computeIfPresent(
          "remote", (name, p) -> new ToolParameter(p.spec(), "path in the store", true));
      parameters.computeIfPresent(
          "text", (name, p) -> new ToolParameter(p.spec(), p.description(), true));
    }
  }

  @Override
  public String name() {
    return command.name().equals("why") ? "explain" : command.name();
  }

  @Override
  public String description() {
    return command.name().equals("put")
        ? "Stores a text as a file of the store."
        : String.join(" ", command.usageMessage().description());
  }

  @Override
  public boolean readOnly() {
    return Permissions.allows(Access.REMOTE_READ_ONLY, command);
  }

  @Override
  public List<ToolParameter> parameters() {
    return List.copyOf(parameters.values());
  }

  @Override
  public Function<ConfinedSession, ToolAnswer> prepare(Map<String, Object> arguments) {
    String line = line(arguments);
    return session -> {
      ClusterData data = new ClusterData(WITH_TEXT.contains(command.name()));
      StartedJobs<String> jobs = new StartedJobs<>(false);
      CommandResult returned =
          session.run(
              line,
              readOnly(),
              reply -> {
                data.add(reply);
                jobs.observe(line, reply);
              });
      CommandResult result =
          jobs.firstFailure().map(StartedJobs.FailedJob::result).orElse(returned);
      return ToolAnswer.of(result, mayHaveChanged(result), data.fields(), session.lastEvent());
    };
  }

  String line(Map<String, Object> arguments) {
    StringBuilder options = new StringBuilder();
    StringBuilder others = new StringBuilder();
    parameters.forEach((name, parameter) -> {
      StringBuilder part = parameter.spec().isOption() ? options : others;
      parameter
          .words(arguments.get(name))
          .forEach(word -> part.append(' ').append(TypographicCharacters.quoted(word)));
    });
    return command.name() + options + " --" + others;
  }

  /**
   * A file operation fails as a whole. A command for several nodes can fail after the first of
   * them.
   */
  private boolean mayHaveChanged(CommandResult result) {
    return !readOnly()
        && switch (result.status()) {
          case 1 -> CommandCatalog.rights(command).effect() != Rights.Effect.WRITES_FILES;
          case 2 -> false;
          default -> true;
        };
  }
}
