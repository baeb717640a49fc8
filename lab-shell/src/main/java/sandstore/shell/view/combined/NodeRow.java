// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.lab.view.SiteText;
import sandstore.shell.view.PartitionSides;
import sandstore.shell.view.Selection;
import sandstore.shell.view.ViewOptions.Flag;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.draw.Sign;
import sandstore.shell.view.network.HeartbeatAges;
import sandstore.wire.NodeId;

/**
 * Draws the row of the client and the nodes. Its place and its height depend only on the size of
 * the terminal. A tall one has the titles of the sides, and the lines from each leader to its
 * followers, above the boxes.
 */
record NodeRow(PictureContent content, NodeColumns columns) {
  private static final int COMPACT_ROWS = 3;
  private static final int TALL_ROWS = 6;

  static int rows(boolean tall) {
    return tall ? TALL_ROWS : COMPACT_ROWS;
  }

  /** A compact row has the names of the sites or zones in one more row, below the boxes. */
  int usedRows() {
    return rows(isTall()) + (!isTall() && hasPlaces() ? 1 : 0);
  }

  private boolean isTall() {
    return content.options().has(Flag.TALL);
  }

  private boolean hasPlaces() {
    return !PartitionSides.places(content.view()).isEmpty();
  }

  void draw(Canvas canvas) {
    int top = isTall() ? 2 : 0;
    Canvas boxes = canvas.rows(top, rows(isTall()) - top);
    if (!content.options().has(Flag.IN_MEMORY)) {
      new ClientBox(content).draw(boxes.part(0, 0, columns.label - 1, boxes.height()));
    }
    NodeBoxes nodes = new NodeBoxes(content, columns, HeartbeatAges.in(content.moment()));
    content.view().nodes().values().forEach(node -> nodes.draw(boxes, node));
    if (columns.processes.contains(NodeId.S3)) {
      nodes.drawS3(boxes);
    }
    if (hasPlaces() || (isTall() && columns.sides.size() > 1)) {
      groups(canvas.rows(isTall() ? 0 : COMPACT_ROWS, 1));
    }
    if (isTall()) {
      content.view().leaders().forEach(leader -> links(canvas.rows(1, 1), leader));
    }
  }

  /** While a question is open, the titles do not say which side has a quorum. */
  private void groups(Canvas canvas) {
    ClusterView view = content.view();
    Map<NodeId, String> places = PartitionSides.places(view);
    for (List<NodeId> side : columns.sides) {
      String votes =
          columns.sides.size() > 1 && !content.card().asks()
              ? PartitionSides.votes(view, side)
              : "";
      String quorum = votes.isEmpty() ? "" : PartitionSides.brief(view, side);
      Ink ink =
          votes.isEmpty() ? Ink.TITLE : PartitionSides.hasQuorum(view, side) ? Ink.GOOD : Ink.BAD;
      side.stream()
          .collect(Collectors.groupingBy(node -> places.getOrDefault(node, "")))
          .forEach((place, nodes) -> {
            Canvas title =
                canvas.part(columns.left(nodes.get(0)), 0, nodes.size() * columns.width - 1, 1);
            String text =
                place.isEmpty()
                    ? NodeBoxes.firstThatFits(title.width(), votes, quorum, "")
                    : NodeBoxes.firstThatFits(
                        title.width(),
                        votes.isEmpty()
                            ? SiteText.title(view.sites(), place)
                            : place + ": " + quorum,
                        place,
                        "");
            title.row(0, '═', Ink.FRAME);
            title.text(
                Math.floorDiv(title.width() - text.length() - 2, 2),
                0,
                text.isEmpty() ? "" : " " + text + " ",
                ink);
          });
    }
  }

  private void links(Canvas row, NodeView leader) {
    ClusterView view = content.view();
    int centre = columns.middle(leader.id());
    List<NodeId> followers =
        new ArrayList<>(
            view.nodeIds(node ->
                node.alive()
                    && !node.leads()
                    && node.leader().equals(Optional.of(leader.id()))
                    && view.connected(leader.id(), node.id())));
    followers.sort(Comparator.comparingInt(node -> -Math.abs(columns.middle(node) - centre)));
    int left = centre;
    int right = centre;
    for (NodeId follower : followers) {
      int x = columns.middle(follower);
      Canvas line = row.part(Math.min(x, centre), 0, Math.abs(x - centre) + 1, 1);
      line.row(0, '─', Ink.LEADER);
      line.onClick(Selection.OfLink.between(leader.id(), follower));
      boolean bad =
          view.rule(leader.id(), follower).or(() -> view.rule(follower, leader.id())).isPresent();
      row.put(
          x,
          0,
          bad ? Sign.FAULT.glyph() : x < left ? '╭' : x > right ? '╮' : '┬',
          bad ? Ink.WARN : Ink.LEADER);
      left = Math.min(left, x);
      right = Math.max(right, x);
    }
    if (!followers.isEmpty()) {
      row.put(centre, 0, left == centre ? '╭' : right == centre ? '╮' : '┬', Ink.LEADER);
    }
  }
}
