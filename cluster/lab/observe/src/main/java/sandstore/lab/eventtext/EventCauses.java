// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.eventtext;

import java.util.List;
import sandstore.proto.LeaderStepped;
import sandstore.proto.NodeExited;

/**
 * Reads why an event happened. Older recordings lack these fields. For them, this class keeps the
 * texts that their versions wrote; do not reword them.
 */
final class EventCauses {
  private static final List<String> OLD_BY_LAB =
      List.of("killed by the lab", "stopped by the lab", "its power was cut by the lab");
  private static final String OLD_TRANSFER = "it hands leadership over";

  private EventCauses() {}

  static boolean isByLab(NodeExited exit) {
    return exit.hasByLab()
        ? exit.getByLab()
        : OLD_BY_LAB.stream().anyMatch(exit.getCause()::startsWith);
  }

  static boolean isTransfer(LeaderStepped step) {
    return step.hasTransfer() ? step.getTransfer() : step.getReason().equals(OLD_TRANSFER);
  }
}
