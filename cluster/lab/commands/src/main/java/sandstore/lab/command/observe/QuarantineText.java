package sandstore.lab.command.observe;

import java.util.ArrayList;
import java.util.List;
import sandstore.lab.reply.Style;
import sandstore.wire.NodeId;

/** What {@code status} says about a node that its peers keep out: the reason, and the way out. */
final class QuarantineText {
  private static final String HISTORY = "history: ";
  private static final String PEER = "peer: ";

  private QuarantineText() {}

  /**
   * Returns the lines for one node; none if its peers accept it.
   *
   * @param reasons each as {@code what: sentence}
   */
  static List<String> of(NodeId node, List<String> reasons) {
    String replace = "stop %1$s; wipe %1$s; start %1$s".formatted(node);
    List<String> lines = new ArrayList<>();
    for (String reason : reasons.stream().distinct().map(Style::sanitize).toList()) {
      if (reason.startsWith(HISTORY)) {
        lines.add(Style.BAD.of(node + " has stopped") + ": " + reason.substring(HISTORY.length()));
        lines.add(
            "  its log and chunks are unchanged, and may hold acknowledged writes that the others lack");
        lines.add("  copy its folder, then let it join as a new member: " + replace);
      } else if (reason.startsWith(PEER)) {
        lines.add(Style.BAD.of(node + " was refused") + ": " + reason.substring(PEER.length()));
        lines.add("  put its newest folder back, or let it join as a new member: " + replace);
      }
    }
    return lines;
  }
}
