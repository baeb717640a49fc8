// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.eventtext;

import java.util.ArrayList;
import java.util.List;
import sandstore.lab.reply.Style;
import sandstore.proto.RepairBlocked;
import sandstore.wire.text.English;

/** Describes the chunks that the leader cannot repair. */
public final class BlockedRepairText {
  private BlockedRepairText() {}

  /** One line for each cause, such as {@code cannot repair 2 chunks: ..}; none if all is well. */
  public static List<String> lines(RepairBlocked blocked) {
    List<String> lines = new ArrayList<>();
    add(lines, blocked.getNoSource(), "live nodes have no intact copy, or too few fragments");
    add(
        lines,
        blocked.getNoTarget(),
        "too few nodes accept chunks (each copy or fragment needs its own node)");
    add(
        lines,
        blocked.getFailing(),
        "every attempt failed, the last on " + Style.sanitize(blocked.getProblem()));
    return lines;
  }

  /** All causes in one sentence, without its subject. */
  static String summary(RepairBlocked blocked) {
    List<String> lines = lines(blocked);
    return lines.isEmpty()
        ? "no longer has chunks that it cannot repair"
        : String.join("; ", lines);
  }

  private static void add(List<String> lines, long chunks, String cause) {
    if (chunks > 0) {
      lines.add("cannot repair " + English.count(chunks, "chunk") + ": " + cause);
    }
  }
}
