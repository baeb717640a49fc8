// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeFault;
import sandstore.lab.view.NodeView;
import sandstore.proto.NodeRule;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;
import sandstore.wire.NodeId;
import sandstore.wire.member.NodeCondition;

/**
 * The conditions and faults of a node that its symbol does not show.
 *
 * @param words one or two words for each, worst first
 * @param faulty false if the words name only roles, such as draining
 */
public record NodeLabels(List<String> words, boolean faulty) {
  public static NodeLabels of(ClusterView view, NodeView node) {
    Set<String> words = new LinkedHashSet<>();
    List<String> roles = new ArrayList<>();
    for (NodeCondition condition : view.abilities(node.id()).conditions()) {
      if (!condition.label().equals(NodeSymbol.word(node))) {
        (condition.isFault() ? words : roles).add(label(view, node.id(), condition));
      }
    }
    if (node.corruptChunks() > 0) {
      words.add(node.corruptChunks() + " damaged");
    }
    view.nodeFault(node.id()).ifPresent(rule -> words.addAll(injected(rule)));
    if (words.contains(NodeCondition.FSYNC_FAILED.label())) {
      words.remove("bad fsync");
    }
    boolean faulty = !words.isEmpty();
    words.addAll(roles);
    return new NodeLabels(List.copyOf(words), faulty);
  }

  private static String label(ClusterView view, NodeId node, NodeCondition condition) {
    return switch (condition) {
      case CUT_OFF -> direction(view, node);
      case CLIENT_CUT_OFF -> "no client link";
      case DRAINING -> view.repairState().drained().contains(node) ? "drained" : condition.label();
      default -> condition.label();
    };
  }

  private static String direction(ClusterView view, NodeId node) {
    List<NodeId> peers = view.nodeIds(peer -> !peer.id().equals(node));
    long outgoing = peers.stream().filter(peer -> view.blocks(node, peer)).count();
    long incoming = peers.stream().filter(peer -> view.blocks(peer, node)).count();
    if (outgoing > 0 && incoming > 0) {
      return PartitionSides.of(view).size() > 1 ? NodeCondition.CUT_OFF.label() : "link cut";
    }
    return outgoing == peers.size()
        ? "cannot send"
        : incoming == peers.size() ? "cannot hear" : "one-way cut";
  }

  /** The faults of the disk and the clock that a rule injects. */
  public static List<String> injected(NodeRule rule) {
    List<String> words = new ArrayList<>();
    if (rule.getDiskFails()) {
      words.add(NodeCondition.DISK_FAILING.label());
    }
    if (rule.getDiskFull()) {
      words.add(NodeFault.fillsDisk(rule) ? NodeCondition.DISK_FULL.label() : "disk limited");
    }
    if (rule.getFsyncError() != 0) {
      words.add("bad fsync");
    }
    if (rule.getDiskLimit() > 0) {
      words.add("disk " + rule.getDiskLimit() + "/s");
    }
    if (rule.getDiskSlowMillis() > 0) {
      words.add("disk slow");
    }
    if (rule.getSkewMillis() != 0) {
      words.add(
          "clock "
              + (rule.getSkewMillis() > 0 ? "+" : "-")
              + duration(Math.abs(rule.getSkewMillis())));
    }
    return words;
  }

  private static String duration(long millis) {
    if (millis % 60_000 == 0) {
      return millis % 3_600_000 == 0 ? millis / 3_600_000 + "h" : millis / 60_000 + "m";
    }
    return millis % 1000 == 0 ? millis / 1000 + "s" : millis + "ms";
  }

  public Ink ink() {
    return faulty ? Ink.BAD : Ink.WARN;
  }

  /** All labels in one line; empty if there are none. */
  public String text() {
    return String.join(", ", words);
  }

  /**
   * Packs the labels into at most so many rows of this width. The last row counts those that do not
   * fit.
   */
  public List<String> lines(int width, int rows) {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < words.size(); i++) {
      String word = words.get(i);
      int last = lines.size() - 1;
      if (last >= 0 && lines.get(last).length() + 2 + word.length() <= width) {
        lines.set(last, lines.get(last) + ", " + word);
      } else if (lines.size() < rows) {
        List<String> parts = List.of(word.split(" ", 2));
        boolean wraps = word.length() > width && lines.size() + parts.size() <= rows;
        (wraps ? parts : List.of(word)).forEach(part -> lines.add(Canvas.fit(part, width)));
      } else {
        String more = " +" + (words.size() - i);
        lines.set(last, Canvas.fit(lines.get(last), width - more.length()) + more);
        break;
      }
    }
    return lines;
  }

  /** Writes the labels into the last rows of a box, so that they end on its lower edge. */
  public void draw(Canvas box, int rows) {
    List<String> lines = lines(box.width(), rows);
    int y = box.height() - lines.size();
    for (String line : lines) {
      String text = line.length() + 4 <= box.width() ? " " + line + " " : line;
      box.text((box.width() - text.length()) / 2, y++, text, ink());
    }
  }
}
