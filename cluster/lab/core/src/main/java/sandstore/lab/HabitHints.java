// SPDX-License-Identifier: Apache-2.0
package sandstore.lab;

import com.google.common.io.Resources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Style;

/** Hints for lines that work in other tools. The rules are in {@code habits.txt}. */
final class HabitHints {
  /** A longer line is no habit, and patterns could take long on it. */
  private static final int MAX_LINE = 300;

  private record Rule(Pattern line, String hint) {}

  private static final List<Rule> RULES = read();

  private HabitHints() {}

  private static List<Rule> read() {
    try {
      return Resources.readLines(
              Resources.getResource(HabitHints.class, "habits.txt"), StandardCharsets.UTF_8)
          .stream()
          .filter(line -> !line.startsWith("#"))
          .map(line -> line.split(" +=> ", 2))
          .map(parts -> new Rule(Pattern.compile(parts[0]), parts[1].replace("`", "")))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Gives a refusal the hint of the first rule that matches its line. */
  static CommandResult addTo(CommandResult refusal, String line) {
    if (line.length() <= MAX_LINE) {
      for (Rule rule : RULES) {
        Matcher match = rule.line().matcher(line);
        if (match.matches()) {
          StringBuilder hint = new StringBuilder();
          match.appendReplacement(hint, rule.hint());
          return new CommandResult(
              refusal.status(), refusal.message(), Style.sanitize(hint.toString()));
        }
      }
    }
    return refusal;
  }
}
