// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.process;

import java.util.Optional;
import sandstore.lab.view.NodeView;
import sandstore.proto.DiskFailed;
import sandstore.wire.error.FileErrors;

/**
 * Writes and reads the text that says why the process of a node ended. The text quotes the node,
 * which may be of another release, and events record it.
 */
public final class ExitCause {
  /** A shell reports a signal as this status plus the signal's number. */
  static final int SIGNALLED = 128;

  private static final String REFUSED = describe(2) + ": ";

  /** The cause for a node that the lab does not start, because its Raft log is gone. */
  public static final String LOST_LOG = "it " + NodeView.LOST_FOLDER + " or its Raft log";

  /** The kinds of refusal for which the lab has advice. */
  public enum Kind {
    NO_SPACE,
    LOST_FOLDER,
    OTHER
  }

  /** A node refused to start, with this message. */
  public record StartRefusal(Kind kind, String message) {}

  private ExitCause() {}

  /** Returns, for example, {@code exit status 3} or {@code ended by signal 9}. */
  public static String describe(int status) {
    return status > SIGNALLED ? "ended by signal " + (status - SIGNALLED) : "exit status " + status;
  }

  /** Returns the system's reason, without the file names that Java puts before it. */
  public static String describe(DiskFailed failure) {
    return "the disk failed, " + failure.getProblem().replaceFirst("(?s).*: ", "");
  }

  /** Empty if the process ended for another cause than a refusal to start. */
  public static Optional<StartRefusal> refusal(String cause) {
    if (!cause.startsWith(REFUSED)) {
      return Optional.empty();
    }
    Kind kind =
        FileErrors.mentionsNoSpace(cause)
            ? Kind.NO_SPACE
            : cause.contains(NodeView.LOST_FOLDER) ? Kind.LOST_FOLDER : Kind.OTHER;
    return Optional.of(new StartRefusal(kind, cause.substring(REFUSED.length())));
  }
}
