// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.script;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Collects the places where a file probably does not mean what the lab reads. Each kind of slip is
 * an error from some format on. A lesson of an earlier format still plays, and {@code lesson lint}
 * warns of the slip.
 */
final class Slips {
  /** From this format on, each slip is an error. */
  static final int STRICT = 6;

  private final String file;
  private final int format;
  private final List<LintError> found = new ArrayList<>();
  private boolean hasError;

  Slips(String file, int format) {
    this.file = file;
    this.format = format;
  }

  void add(int line, String message) {
    add(line, message, STRICT);
  }

  /**
   * @param errorFrom the first format in which it is an error
   */
  void add(int line, String message, int errorFrom) {
    found.add(new LintError(file, line, 1, message));
    hasError |= format >= errorFrom;
  }

  boolean hasError() {
    return hasError;
  }

  /** In the order of the file. */
  List<LintError> all() {
    return found.stream().distinct().sorted(Comparator.comparingInt(LintError::line)).toList();
  }
}
