// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster;

/**
 * The format of a home. It rises just before the first operation that an older version of the lab
 * would apply wrongly. That version then refuses to open the home.
 */
public record HomeFormat(ClusterStateFile stateFile, FaultPublisher faults) {
  /** Whether the home has at least this format. */
  public boolean has(int format) {
    return stateFile.format() >= format;
  }

  /** Forces the number to disk, and then lets the nodes accept the operations of this format. */
  public void require(int format) throws InterruptedException {
    if (faults.config().getFormat() < format) {
      stateFile.raiseFormat(format);
      faults.setFormat(format);
    }
  }
}
