// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;

/**
 * The lines of an assignment that may not mean what the teacher thinks. None of them keeps a
 * student from going on with an assignment that she has started.
 */
final class Findings {
  private final String file;
  private final SortedMap<Integer, UsageException> misread = new TreeMap<>();
  private final SortedMap<Integer, UsageException> unclear = new TreeMap<>();
  private final SortedMap<Integer, String> onlyText = new TreeMap<>();

  Findings(String file) {
    this.file = file;
  }

  UsageException mistake(int line, String message, String hint) {
    return new UsageException(file + ":" + line + ": " + Style.sanitize(message), hint);
  }

  /** The line would give wrong grades, so each command that takes the file refuses it. */
  void misread(int line, String message, String hint) {
    misread.putIfAbsent(line, mistake(line, message, hint));
    unclear(line, message, hint);
  }

  /** The line costs no student a point, so only the action lint refuses it. */
  void unclear(int line, String message, String hint) {
    unclear.putIfAbsent(line, mistake(line, message, hint));
  }

  /** The line is valid, but sets nothing. */
  void onlyText(int line, String hint) {
    onlyText.putIfAbsent(line, "line " + line + " is only text; " + hint);
  }

  List<String> notes() {
    return List.copyOf(onlyText.values());
  }

  void requireNoneMisread() {
    throwFirst(misread);
  }

  void requireNoneUnclear() {
    throwFirst(unclear);
  }

  private static void throwFirst(SortedMap<Integer, UsageException> mistakes) {
    if (!mistakes.isEmpty()) {
      throw mistakes.firstEntry().getValue();
    }
  }
}
