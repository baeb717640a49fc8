// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.action;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The numbered paths that one view's actions have used. A key can be pressed again before {@link
 * FreePaths} has seen the first write. Not thread-safe.
 */
public final class ClaimedPaths {
  private static final Pattern CREATES =
      Pattern.compile("(put --text hello /file|mkdir /dir)(\\d{1,9})( .*)");

  private final Map<String, Integer> lastNumbers = new HashMap<>();

  /** Returns the line of an action, with a higher number if its new path was claimed before. */
  public String claim(String line) {
    Matcher creates = CREATES.matcher(line);
    if (!creates.matches()) {
      return line;
    }
    int number =
        lastNumbers.merge(
            creates.group(1),
            Integer.parseInt(creates.group(2)),
            (last, offered) -> Math.max(last + 1, offered));
    return creates.group(1) + number + creates.group(3);
  }
}
