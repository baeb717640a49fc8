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
   */
  record ProgramRun(
      String digest, ItemResult.Fingerprint fingerprint, boolean needsCluster, Judge judge)
      implements ItemReading {}

  /** Runs a program. An interrupt must end the program. */
  interface Judge {
    /** Returns a result also if the program does not start. */
    ItemResult judge(CommandContext context, GradingLimits limits)
        throws IOException, InterruptedException;
  }
}
