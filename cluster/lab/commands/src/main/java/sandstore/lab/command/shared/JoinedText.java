// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.shared;

import java.util.ArrayList;
import java.util.List;
import sandstore.lab.cluster.joined.JoinedCluster;
import sandstore.lab.reply.Style;

/** What screens say about a joined cluster. */
public final class JoinedText {
  /** A leader with such a clock expires sessions early, and the store's time never goes back. */
  private static final long LARGE_SKEW_MILLIS = 2_000;

  private JoinedText() {}

  /** The lines for {@code status}. */
  public static List<String> status(JoinedCluster cluster) {
    List<String> lines = new ArrayList<>();
    String holder = cluster.faultHolder();
    lines.add(
        "joined "
            + Style.sanitize(cluster.file().file().toString())
            + (holder.isEmpty() ? "" : "; " + holder + " holds the faults"));
    if (cluster.needsInit()) {
      lines.add(Style.WARN.of("the nodes are empty") + "; init creates the cluster");
    }
    cluster
        .clockOffsets()
        .forEach((node, millis) -> {
          if (Math.abs(millis) >= LARGE_SKEW_MILLIS) {
            lines.add(
                Style.WARN.of(
                        "the clock of "
                            + node
                            + " is "
                            + Math.abs(millis) / 1000
                            + " s "
                            + (millis > 0 ? "ahead of" : "behind")
                            + " this machine's")
                    + "; a leader whose clock is ahead expires sessions early");
          }
        });
    return lines;
  }

  /** What happens when the lab leaves now. */
  public static String leaving(JoinedCluster cluster) {
    return "left the cluster; it is still running"
        + (cluster.hasOwnFaults() ? ", without the faults of this lab" : "");
  }
}
