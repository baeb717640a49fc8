// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.run;

import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * How a trial has ended.
 *
 * @param programStatus the exit status of the program; empty if it was not started
 * @param failedLine the line of the script that has failed, if any
 * @param evidence the folder with the request log and the replay, if they were saved
 */
record TrialOutcome(
    OptionalInt programStatus,
    Optional<FaultScript.FailedLine> failedLine,
    Optional<Path> evidence) {

  /** The program's status if that is not 0; otherwise the status of the failed line, or 0. */
  int status() {
    return programFailed()
        ? programStatus.getAsInt()
        : failedLine.map(FaultScript.FailedLine::status).orElse(0);
  }

  boolean programFailed() {
    return programStatus.orElse(0) != 0;
  }

  /** Whether the program has the same status, and the same line or no line has failed. */
  boolean failsLike(TrialOutcome first) {
    return programStatus.equals(first.programStatus)
        && (failedLine.equals(first.failedLine) || (programFailed() && failedLine.isEmpty()));
  }
}
