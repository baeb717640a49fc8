// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.history;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static sandstore.lab.output.OutputKind.beginning;
import static sandstore.lab.output.OutputKind.lines;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sandstore.lab.output.OutputKind;

/**
 * Recognises a history that the lab has saved. Jepsen and Porcupine write the same formats, so the
 * format alone proves nothing. Each kind tests something that only the lab writes.
 */
final class SavedHistories {
  private static final String STORED_FILE = "\"/[^\"]*\"";

  private static final String JSON_START = "\\{\"process\":\"[^\"]*\",\"type\":\"\\w+\",\"f\":\"";
  private static final String EDN_START = "[\\[ ]?\\{:(index \\d+|process [:\\w]+), :t";
  private static final String FAULT = "nemesis";

  /** Each line ends with its index; early builds wrote none. */
  private static final OutputKind JSON_LINES =
      beginning(JSON_START).and(lines(JSON_START + ".*,\"index\":\\d+}").or(ofStore(JSON_START)));

  /** It begins with the initial values; early builds wrote none. */
  private static final OutputKind EDN =
      beginning("\\{:index 0, :type :invoke, :process \\d+, :client \"initial\", ")
          .and(lines(EDN_START + ".*}"))
          .or(beginning(EDN_START).and(ofStore(EDN_START)));

  private static final Pattern LOG_LINE =
      Pattern.compile(
          "INFO  jepsen\\.util - \\d+\t:\\w+\t:(?:read|write|cas)\t(nil|\\[?[\\d ]+]?)");

  static final OutputKind KIND =
      JSON_LINES.or(EDN).or(beginning("INFO  jepsen").and(SavedHistories::hasCountedValues));

  private SavedHistories() {}

  /** Each line is a fault or names a stored file, and what is written is a SHA-256. */
  private static OutputKind ofStore(String start) {
    return lines(start + ".*(" + STORED_FILE + "|" + FAULT + ").*|.{0,16}" + FAULT + ".*|]")
        .and(beginning("(?s).*?\"[0-9a-f]{64}\"").or(lines("(?!.*[:\"](write|put|cas)\\b).*")));
  }

  /** In the format jepsen-log, the lab numbers the values in the order of their appearance. */
  private static boolean hasCountedValues(Path file) throws IOException {
    long next = 0;
    for (String line : Files.readAllLines(file, ISO_8859_1)) {
      Matcher matcher = LOG_LINE.matcher(line);
      if (!matcher.matches()) {
        return false;
      }
      for (var number : Pattern.compile("\\d{1,9}").matcher(matcher.group(1)).results().toList()) {
        long value = Long.parseLong(number.group());
        if (value > next) {
          return false;
        }
        next = Math.max(next, value + 1);
      }
    }
    return next > 0;
  }
}
