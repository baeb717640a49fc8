// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.contract;

import com.google.common.base.CharMatcher;
import java.util.List;

/**
 * The learner's program has crashed, has not answered, or has written an answer that the contract
 * does not allow.
 */
public final class ProgramException extends RuntimeException {
  private static final int MAX_LINE = 1_500;

  private final transient List<String> details;

  /** The details are lines for the learner: the input, the output and the standard error. */
  public ProgramException(String problem, List<String> details) {
    super(printable(problem));
    this.details = details.stream().map(ProgramException::printable).toList();
  }

  /** Lines of a bounded length, without control characters. */
  public List<String> details() {
    return details;
  }

  /** Shortens the middle, because a request ends with its input. */
  private static String printable(String line) {
    return CharMatcher.javaIsoControl()
        .replaceFrom(
            line.length() <= MAX_LINE
                ? line
                : line.substring(0, MAX_LINE / 2)
                    + " ... "
                    + line.substring(line.length() - MAX_LINE / 2),
            ' ');
  }
}
