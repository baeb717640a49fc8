// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.lab.process.LabHome;
import sandstore.wire.clock.ClusterClock;

/** Creates and removes the clock that the lab shares with the nodes of its home. */
final class LocalClock {
  private static final Logger LOG = LoggerFactory.getLogger(LocalClock.class);

  private LocalClock() {}

  /**
   * Starts at normal speed, also if a killed lab has left a stopped clock. If the file cannot be
   * written, the cluster runs on real time, so that a full disk does not prevent its start.
   */
  static ClusterClock create(LabHome home) throws IOException {
    try {
      return ClusterClock.create(home.clockFile());
    } catch (IOException e) {
      LOG.warn("failed to create the cluster's clock; it cannot be stopped: {}", e.toString());
      Files.deleteIfExists(home.clockFile());
      return ClusterClock.REAL;
    }
  }

  /** Returns to normal speed, so that the operations in progress can end. */
  static void resume(ClusterClock clock) {
    if (clock.isControllable()) {
      clock.arm(Set.of());
      clock.run(1);
    }
  }

  /** Call it after the nodes have ended. */
  static void remove(ClusterClock clock, LabHome home) {
    try {
      if (clock.isControllable() && home.isInPlace()) {
        Files.deleteIfExists(home.clockFile());
      }
    } catch (IOException e) {
      LOG.info("failed to remove the clock; the next start replaces it: {}", e.toString());
    } finally {
      clock.close();
    }
  }
}
