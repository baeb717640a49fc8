// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.part;

import com.google.common.base.CharMatcher;
import java.util.List;

/**
 * The learner's program has crashed, has not answered, or has written an answer that the contract
 * does not allow.
 */
public final class ProgramException extends RuntimeException {
  private static final int MAX_LINE = 1_500;

  private final transient List<String> details;
  private final boolean endsSearch;

  /** The details are lines for the learner: the input, the output and the standard error. */
  public ProgramException(String problem, List<String> details) {
    this(problem, details, false);
  }

  private ProgramException(String problem, List<String> details, boolean endsSearch) {
    super(printable(problem));
    this.endsSearch = endsSearch;
    this.details = details.stream().map(ProgramException::printable).toList();
  }

  /** A problem that no single run shows, such as hidden state or a syntax error. */
  public static ProgramException ofWholeProgram(String problem, List<String> details) {
    return new ProgramException(problem, details, true);
  }

  /** Whether the problem is one of the whole program. Otherwise, it only fails its run. */
  public boolean endsSearch() {
    return endsSearch;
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
