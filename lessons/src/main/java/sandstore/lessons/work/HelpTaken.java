// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.work;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A learner has taken help in a task.
 *
 * @param what the number of a hint, {@link #SOLUTION} or {@link #SKIPPED}
 */
public record HelpTaken(String task, String what) {
  public static final String SOLUTION = "solution";
  public static final String SKIPPED = "skipped";

  private static final Pattern LINE = Pattern.compile("help (\\S+) (\\S+)");

  /** The help among these lines. */
  public static List<HelpTaken> in(List<String> lines) {
    return lines.stream()
        .map(LINE::matcher)
        .filter(Matcher::matches)
        .map(line -> new HelpTaken(line.group(1), line.group(2)))
        .toList();
  }

  static boolean isLine(String line) {
    return LINE.matcher(line).matches();
  }

  /** Neither a solution nor a skip is a hint. */
  public boolean isHint() {
    return !what.equals(SKIPPED) && !what.equals(SOLUTION);
  }

  @Override
  public String toString() {
    return "help " + task + " " + what;
  }
}
