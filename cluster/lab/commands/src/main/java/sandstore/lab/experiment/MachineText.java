// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.experiment;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import sandstore.lab.reply.ByteSizes;
import sandstore.wire.text.English;

/** Describes this computer for a report. It names neither the host nor the user. */
final class MachineText {
  private MachineText() {}

  static String describe() {
    long memory =
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    return "%s on %s, %s, %s of memory, Java %s"
        .formatted(
            System.getProperty("os.name"),
            System.getProperty("os.arch"),
            English.count(Runtime.getRuntime().availableProcessors(), "processor"),
            ByteSizes.of(memory),
            Runtime.version().feature());
  }
}
