// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster.control;

import sandstore.lab.cluster.state.ClusterStateFile;
import sandstore.lab.cluster.state.StoredCluster;
import sandstore.wire.object.ObjectKeys;

/**
 * The format of a home. It rises just before the first operation that an older version of the lab
 * would apply wrongly. That version then refuses to open the home.
 */
public record HomeFormat(ClusterStateFile stateFile, FaultPublisher faults) {
  /** Whether the home has at least this format. */
  public boolean has(int format) {
    return stateFile.format() >= format;
  }

  /**
   * Forces the number to disk, and then lets the nodes accept the operations of this format. A home
   * that needs a format above 2 gets the newest one at once, with its corrected rules.
   */
  public void require(int format) throws InterruptedException {
    int wanted = format > ObjectKeys.FORMAT ? StoredCluster.NEWEST_FORMAT : format;
    if (faults.config().getFormat() < wanted) {
      stateFile.raiseFormat(wanted);
      faults.setFormat(wanted);
    }
  }
}
