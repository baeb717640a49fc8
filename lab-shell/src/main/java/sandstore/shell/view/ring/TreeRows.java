// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.ring;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import sandstore.lab.view.RingState;
import sandstore.leaderless.MerkleTree;
import sandstore.proto.TreesCompared;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.draw.Sign;
import sandstore.shell.view.ring.RingPane.PaneCell;
import sandstore.shell.view.ring.RingPane.PaneRow;
import sandstore.wire.NodeId;
import sandstore.wire.text.English;

/** The two Merkle trees of the last anti-entropy that found a difference, level by level. Pure. */
final class TreeRows {
  private TreeRows() {}

  static RingPane pane(RingState state) {
    return state
        .lastComparing()
        .map(node -> pane(node, state.report(node).getCompared()))
        .orElse(
            new RingPane("Merkle trees", "no comparison has found a difference yet", List.of()));
  }

  private static RingPane pane(NodeId node, TreesCompared trees) {
    List<PaneRow> rows = new ArrayList<>();
    for (int depth = 0; depth < trees.getLevelsCount(); depth++) {
      TreesCompared.Level level = trees.getLevels(depth);
      String name = depth == 0 ? "root" : depth == MerkleTree.DEPTH ? "leaves" : "level " + depth;
      String count = depth == 0 ? "" : ": " + level.getDiffering() + " of " + level.getCompared();
      int rank = depth == 0 ? 1 : 2;
      rows.add(
          PaneRow.across(
              PaneCell.of(Ink.DIM, "  " + node),
              cells(level, i -> hex(level.getOwn(i), differs(level, i))),
              rank));
      rows.add(
          PaneRow.across(
              PaneCell.of(
                  Ink.STRONG,
                  name + count + (depth == 0 || level.getDiffering() == 1 ? " differs" : " differ"),
                  name + count),
              cells(level, i -> new String[] {differs(level, i) ? Sign.DIFFERS.text() : "="}),
              0));
      rows.add(
          PaneRow.across(
              PaneCell.of(Ink.DIM, "  " + trees.getPeer()),
              cells(level, i -> hex(level.getTheirs(i), differs(level, i))),
              rank));
    }
    if (trees.getFinished()) {
      String outcome =
          !trees.getProblem().isEmpty()
              ? "ended early: " + trees.getProblem()
              : "%s listed, %s sent, %s received: %s"
                  .formatted(
                      trees.getListed(),
                      trees.getSent(),
                      trees.getReceived(),
                      String.join(" ", trees.getKeysList()));
      rows.add(
          PaneRow.across(
              PaneCell.of(Ink.STRONG, "keys"), List.of(PaneCell.of(Ink.PLAIN, outcome)), 0));
    }
    return new RingPane(
        "Merkle trees",
        node + " with " + trees.getPeer() + ", " + English.count(trees.getShared(), "key"),
        rows);
  }

  private static boolean differs(TreesCompared.Level level, int child) {
    return level.getOwn(child) != level.getTheirs(child);
  }

  private static List<PaneCell> cells(TreesCompared.Level level, IntFunction<String[]> texts) {
    return IntStream.range(0, level.getOwnCount())
        .mapToObj(i -> PaneCell.of(differs(level, i) ? Ink.WARN : Ink.DIM, texts.apply(i)))
        .toList();
  }

  /** The start of a hash, in several lengths. In a narrow pane, only differing hashes remain. */
  private static String[] hex(long hash, boolean differs) {
    String all = HexFormat.of().toHexDigits(hash);
    String shortest = all.substring(0, 2);
    return new String[] {all, all.substring(0, 4), shortest, differs ? shortest : ""};
  }
}
