// SPDX-License-Identifier: Apache-2.0
package sandstore.lab;

import java.util.stream.Stream;
import picocli.CommandLine;
import sandstore.lab.syntax.LineLimits;
import sandstore.lab.syntax.Statement;
import sandstore.lab.syntax.Word;

/** The words of a statement that its command reads: all arguments except {@code --json}. */
final class StatementArguments {
  /** For each word that it cannot match, picocli copies all remaining ones. */
  private static final int MANY_WORDS = 1000;

  private StatementArguments() {}

  static Stream<Word> of(Statement statement) {
    return statement.arguments().stream().filter(word -> !word.asksForJson());
  }

  static void parse(CommandLine parser, Statement statement) {
    LineLimits.requireNesting(statement);
    parser.setStopAtUnmatched(statement.words().size() > MANY_WORDS);
    parser.parseArgs(of(statement).map(Word::text).toArray(String[]::new));
    for (CommandLine part : parser.getParseResult().asCommandLineList()) {
      if (!part.getUnmatchedArguments().isEmpty()) { // after a stop, picocli reports no error
        throw new CommandLine.UnmatchedArgumentException(
            part, part.getUnmatchedArguments().subList(0, 1));
      }
    }
  }
}
