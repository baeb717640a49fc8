// SPDX-License-Identifier: Apache-2.0
package sandstore.lab;

import com.google.common.base.Splitter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import sandstore.lab.CommandSource.Access;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;

/** Decides what a source of lines may run, by the {@link Allow} annotations alone. Pure. */
public final class Permissions {
  private Permissions() {}

  /** Whether the source may run some form of the command. */
  public static boolean allows(Access access, CommandSpec command) {
    return access == Access.FULL || !grants(access, command).isEmpty();
  }

  /** Whether the source may give this option to the command. */
  public static boolean allows(Access access, CommandSpec command, OptionSpec option) {
    return access == Access.FULL
        || grants(access, command).stream()
            .anyMatch(grant -> words(grant.options()).contains(option.longestName()));
  }

  /** The annotations of the command that apply to the source. */
  public static List<Allow> grants(Access access, CommandSpec command) {
    return Stream.of(command.userObject().getClass().getAnnotationsByType(Allow.class))
        .filter(grant -> Stream.of(grant.to()).anyMatch(access::is))
        .toList();
  }

  /** Throws a usage error unless the source may run some form of the command. */
  static void require(Access access, CommandSpec command) {
    if (!allows(access, command)) {
      throw refusal(access, command.name());
    }
  }

  /** Throws a usage error unless one annotation allows all that the parsed command has. */
  static void require(Access access, CommandLine parsed) {
    if (access == Access.FULL) {
      return;
    }
    String refused = parsed.getCommandName();
    for (Allow grant : grants(access, parsed.getCommandSpec())) {
      Optional<String> excess = excess(grant, parsed.getParseResult());
      if (excess.isEmpty()) {
        return;
      }
      refused = parsed.getCommandName() + " " + Style.sanitize(excess.get());
    }
    throw refusal(access, refused);
  }

  /** The first option or argument that the annotation does not list. */
  private static Optional<String> excess(Allow grant, CommandLine.ParseResult parsed) {
    List<String> arguments =
        parsed.matchedPositionalsSet().stream()
            .flatMap(parameter -> parameter.originalStringValues().stream())
            .toList();
    if (arguments.size() > grant.arguments()) {
      return Optional.of(String.join(" ", arguments.subList(0, grant.arguments() + 1)));
    }
    return Stream.concat(
            arguments.stream()
                .limit(grant.actions().isEmpty() ? 0 : 1)
                .filter(action -> !words(grant.actions()).contains(action)),
            parsed.matchedOptions().stream()
                .map(OptionSpec::longestName)
                .filter(option -> !words(grant.options()).contains(option)))
        .findFirst();
  }

  private static List<String> words(String text) {
    return Splitter.on(' ').omitEmptyStrings().splitToList(text);
  }

  /**
   * @param what the refused part of the line
   */
  static UsageException refusal(Access access, String what) {
    return switch (access) {
      case READ_ONLY ->
          new UsageException(
              "this terminal is read-only, and cannot run " + what,
              "lab attach without --read-only allows all");
      case REMOTE_READ_ONLY ->
          new UsageException(
              "this key is read-only, and cannot run " + what,
              "serve api prints the key with write access");
      case REMOTE, PAGE ->
          new UsageException(what + " is refused over the network", "type it at the lab's prompt");
      case EXPERIMENT ->
          new UsageException(
              "an experiment cannot run " + what,
              "it uses only its own cluster, and starts no program");
      case FULL, CONFINED, SUGGESTED ->
          new UsageException(
              "a lesson cannot run " + what, "only the learner can, after the lesson");
    };
  }
}
