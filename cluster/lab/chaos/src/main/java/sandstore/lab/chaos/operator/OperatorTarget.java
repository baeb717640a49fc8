// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chaos.operator;

import java.util.Optional;

/** A cluster on which the operator model runs. */
public interface OperatorTarget {
  /** What became of a step. */
  enum Result {
    DONE,
    /** It says that it changed nothing. */
    REFUSED,
    /** It failed, and may have done a part. */
    FAILED
  }

  /** Carries a step out. */
  Result apply(OperatorStep step) throws InterruptedException;

  /**
   * Lets repair work.
   *
   * @param toTheEnd whether it may take all the time that it needs, also the grace period
   */
  void advance(boolean toTheEnd) throws InterruptedException;

  /** Looks at the disks, the metadata and the screens. Empty if the metadata cannot be read. */
  Optional<ReplicaCensus> census() throws InterruptedException;
}
