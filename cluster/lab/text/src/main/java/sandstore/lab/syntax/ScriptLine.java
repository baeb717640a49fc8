// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.syntax;

import java.util.List;
import java.util.stream.Stream;
import sandstore.lab.reply.CommandResult;

/** A line of a script, a lesson, a scene or a schedule. {@link LinePlayer} runs such lines. */
public interface ScriptLine {
  /** The commands as they would be typed, separated by {@code ;}. */
  String text();

  /** Whether the line may end with this result. Most lines must succeed. */
  default boolean allows(CommandResult result) {
    return result.status() == 0;
  }

  /** The parsed commands; none if the text cannot be parsed, because then none would run. */
  default List<Statement> statements() {
    try {
      return CommandLineParser.parse(text());
    } catch (UsageException e) {
      return List.of();
    }
  }

  /**
   * Whether one of its commands begins with one of these phrases.
   *
   * @param phrases a name, and perhaps the first arguments: {@code get}, {@code clock stop}
   */
  default boolean runs(String... phrases) {
    return statements().stream()
        .anyMatch(statement -> Stream.of(phrases).anyMatch(statement::beginsWith));
  }
}
