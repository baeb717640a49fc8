// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.grade;

import java.io.IOException;
import sandstore.lab.CommandContext;

/** The result of an item, or the run of a program that will give it. */
public sealed interface ItemReading permits ItemResult, ItemReading.ProgramRun {
  /**
   * A program that must run.
   *
   * @param digest equal for runs that give the same result
   * @param fingerprint of the program; each result of this run has it
   * @param needsCluster whether it starts nodes, whose timing other runs would disturb
   * @param passedAtHome whether it has earned all points in the student's own check
   */
  record ProgramRun(
      String digest,
      ItemResult.Fingerprint fingerprint,
      boolean needsCluster,
      boolean passedAtHome,
      Judge judge)
      implements ItemReading {
    /** A program that passes only on one of two machines may lack something on the other. */
    ItemResult resultFor(ItemResult ofRun) {
      ItemResult result = ofRun.with(fingerprint);
      return passedAtHome && result.part(ItemResult.Outcome.UNKNOWN) == 0
          ? result.undecided("the submission says that it has passed on the student's machine")
          : result;
    }
  }

  /** Runs a program. An interrupt must end the program. */
  interface Judge {
    /** Returns a result also if the program does not start. */
    ItemResult judge(CommandContext context, GradingLimits limits)
        throws IOException, InterruptedException;
  }
}
