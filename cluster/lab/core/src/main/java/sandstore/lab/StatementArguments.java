// SPDX-License-Identifier: Apache-2.0
package sandstore.lab;

import java.util.stream.Stream;
import picocli.CommandLine;
import sandstore.lab.syntax.Statement;
import sandstore.lab.syntax.Word;

/** The words of a statement that its command reads: all arguments except {@code --json}. */
final class StatementArguments {
  private StatementArguments() {}

  static Stream<Word> of(Statement statement) {
    return statement.arguments().stream().filter(word -> !word.asksForJson());
  }

  static void parse(CommandLine parser, Statement statement) {
    parser.parseArgs(of(statement).map(Word::text).toArray(String[]::new));
  }
}
