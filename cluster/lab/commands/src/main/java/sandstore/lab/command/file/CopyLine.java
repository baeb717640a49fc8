// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.file;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import sandstore.lab.CommandContext;
import sandstore.lab.syntax.CommandLineParser;
import sandstore.lab.syntax.Word;

/**
 * Writes the command that completes a copy. The typed command cannot simply be repeated: if it has
 * made its target folder, a second run would copy into that folder.
 */
final class CopyLine {
  private static final Set<String> OWN_OPTIONS = Set.of("--recursive", "--no-target-directory");

  private final CommandContext context;
  private final CommandSpec command;
  private final List<String> operands = new ArrayList<>();
  private boolean hasHyphen;

  /** The line gets the options that the command was parsed with. */
  CopyLine(CommandContext context, CommandSpec command) {
    this.context = context;
    this.command = command;
  }

  /** Adds a local argument as it was typed, so that a pattern stays a pattern. */
  CopyLine local(String argument) {
    hasHyphen |= argument.startsWith("-");
    operands.add(
        context.argument(argument).map(Word::typed).orElse(CommandLineParser.quoted(argument)));
    return this;
  }

  /** Adds an absolute path of the store, which means the same after a {@code cd}. */
  CopyLine remote(String path) {
    operands.add(CommandLineParser.quoted(path));
    return this;
  }

  /**
   * @param targetIsCopy whether the last argument names the copy itself, not a folder for it
   */
  String text(boolean recursive, boolean targetIsCopy) {
    List<String> words = new ArrayList<>(List.of(command.name()));
    if (recursive) {
      words.add("-r");
    }
    if (targetIsCopy) {
      words.add("-T");
    }
    for (OptionSpec option : command.commandLine().getParseResult().matchedOptionsSet()) {
      if (!OWN_OPTIONS.contains(option.longestName())) {
        words.add(option.longestName());
        if (option.arity().max() > 0) {
          option.originalStringValues().stream().map(CommandLineParser::quoted).forEach(words::add);
        }
      }
    }
    if (hasHyphen) {
      words.add("--");
    }
    words.addAll(operands);
    return String.join(" ", words);
  }
}
