// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.command;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;

/** Reads a moment as the clock of the views shows it: {@code 12.5} or {@code 12.5s}. */
final class TypedMoment {
  private static final Pattern SECONDS = Pattern.compile("(\\d{1,6}(?:\\.\\d{1,3})?)s?");

  private TypedMoment() {}

  /** Milliseconds since the first event. The option is named in the error. */
  static long millis(String typed, String option) {
    Matcher m = SECONDS.matcher(typed);
    if (!m.matches()) {
      throw new UsageException(
          Style.sanitize(typed) + " is not a time", "give seconds, as in " + option + " 12.5s");
    }
    return Math.round(Double.parseDouble(m.group(1)) * 1000);
  }
}
