// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sandstore.lab.SidePanel;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.lab.view.SiteText;
import sandstore.proto.Role;
import sandstore.shell.view.NodeLabels;
import sandstore.shell.view.NodeSymbol;
import sandstore.shell.view.PartitionSides;
import sandstore.shell.view.Selection;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.network.HeartbeatAges;
import sandstore.wire.NodeId;

/**
 * Draws the client and the nodes as boxes, with the names of their sides or sites, and the lines
 * from each leader to its followers.
 */
record NodeBoxes(PictureContent content, NodeColumns columns) {
  /** A narrower column has no frame. */
  private static final int FRAMED = 8;

  private static final int MAX_LABEL_ROWS = 3;

  /** Returns the rows that it has used. */
  int draw(Canvas canvas) {
    ClusterView view = content.view();
    boolean focused = content.options().interaction().focus() == SidePanel.Focus.NODES;
    int height = canvas.height() >= 26 ? 6 : canvas.height() >= 14 || focused ? 4 : 3;
    int top = (columns.sides.size() > 1 || !view.sites().isEmpty()) && height > 3 ? 2 : 1;
    if (top > 1) {
      groups(canvas);
    }
    if (focused) {
      canvas.text(0, top - 1, "▶ Nodes ", Ink.CURSOR);
    }
    if (!content.options().has(ViewOptions.Flag.IN_MEMORY)) {
      client(canvas.part(0, top, columns.label - 1, height));
    }
    HeartbeatAges ages = HeartbeatAges.in(content.moment());
    Map<NodeId, NodeLabels> labels = new TreeMap<>();
    view.nodes().forEach((id, node) -> labels.put(id, NodeLabels.of(view, node)));
    int labelRows =
        labels.values().stream()
            .mapToInt(
                one ->
                    one.lines(
                            columns.width - 1,
                            height > 3 && columns.width >= FRAMED ? MAX_LABEL_ROWS : 1)
                        .size())
            .max()
            .orElse(0);
    // The lower edge has room for one row of labels, unless a low box has its timer there.
    int grown = height + (height > 3 ? Math.max(0, labelRows - 1) : labelRows);
    labels.forEach(
        (id, own) -> {
          Canvas box = canvas.part(columns.left(id), top, columns.width - 1, grown);
          node(box, view.node(id).orElseThrow(), ages, height > 4);
          if (columns.width >= FRAMED) {
            own.draw(box, labelRows);
          } else if (!own.words().isEmpty()) {
            centred(box, 3, "!", own.ink());
          }
        });
    view.leaders().forEach(leader -> links(canvas.rows(top - 1, 1), leader));
    return top + grown;
  }

  private void groups(Canvas canvas) {
    ClusterView view = content.view();
    for (List<NodeId> side : columns.sides) {
      String votes = columns.sides.size() > 1 ? PartitionSides.votes(view, side) : "";
      side.stream()
          .collect(Collectors.groupingBy(view.sites()::siteOf))
          .forEach(
              (site, nodes) -> {
                Canvas title =
                    canvas.part(columns.left(nodes.get(0)), 0, nodes.size() * columns.width - 1, 1);
                String name = view.sites().isEmpty() ? "" : SiteText.title(view.sites(), site);
                String quorum = votes.replaceFirst(".*, ", "");
                String text =
                    (name.isEmpty()
                            ? Stream.of(votes, quorum)
                            : Stream.of(votes.isEmpty() ? name : site + ": " + quorum, site))
                        .filter(words -> words.length() <= title.width())
                        .findFirst()
                        .orElse("");
                title.row(0, '═', Ink.FRAME);
                title.text(
                    Math.floorDiv(title.width() - text.length() - 2, 2),
                    0,
                    " " + text + " ",
                    votes.isEmpty()
                        ? Ink.TITLE
                        : PartitionSides.hasQuorum(view, side) ? Ink.GOOD : Ink.BAD);
              });
    }
  }

  private void links(Canvas row, NodeView leader) {
    ClusterView view = content.view();
    int centre = columns.middle(leader.id());
    List<NodeId> followers =
        new ArrayList<>(
            view.nodeIds(
                node ->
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
          x, 0, bad ? '~' : x < left ? '╭' : x > right ? '╮' : '┬', bad ? Ink.WARN : Ink.LEADER);
      left = Math.min(left, x);
      right = Math.max(right, x);
    }
    if (!followers.isEmpty()) {
      row.put(centre, 0, left == centre ? '╭' : right == centre ? '╮' : '┬', Ink.LEADER);
    }
  }

  private Ink nameInk(Canvas box, NodeId node, Ink usual) {
    Selection id = new Selection.OfNode(node);
    box.onClick(id);
    return id.equals(content.selection()) ? Ink.CURSOR : usual;
  }

  private void client(Canvas box) {
    ClientStory.Scene scene = content.client();
    int room = box.width() - 4;
    box.frame(Canvas.Line.SOFT, Ink.FRAME);
    String site =
        content.view().sites().isEmpty()
            ? ""
            : "in " + content.view().sites().siteOf(NodeId.CLIENT) + " ";
    box.text(1, 0, " client " + site, nameInk(box, NodeId.CLIENT, Ink.STRONG));
    box.text(2, 1, RowSections.shortened(scene.operation(), room), Ink.PLAIN);
    int done = (int) (scene.progress() * room);
    box.text(
        2,
        scene.operation().isEmpty() ? 1 : 2,
        scene.progress() < 0
            ? scene.stage()
            : "█".repeat(done) + "░".repeat(Math.max(0, room - done)),
        scene.ink());
  }

  private void node(Canvas box, NodeView node, HeartbeatAges ages, boolean tall) {
    NodeSymbol symbol = NodeSymbol.of(node);
    Ink name = nameInk(box, node.id(), symbol.ink);
    if (columns.width < FRAMED) {
      centred(box, 0, Integer.toString(node.id().number()), name);
      centred(box, 1, String.valueOf(symbol.glyph), symbol.ink);
      centred(box, 2, "t" + node.term(), Ink.term(node.term()));
      return;
    }
    box.frame(symbol.frame, symbol.ink);
    boolean wide = box.width() >= 11;

    centred(box, 0, wide ? " " + symbol.glyph + " " + node.id() + " " : node.id().name(), name);
    int margin = box.width() >= 15 ? 2 : 1;
    Canvas inside = box.part(margin, 1, box.width() - 2 * margin, box.height() - 1);
    centred(
        wide ? box.rows(1, 1) : inside,
        0,
        wide ? NodeSymbol.word(node) : symbol.glyph + " t" + node.term(),
        symbol.ink);
    boolean waits =
        HeartbeatAges.waits(node) && symbol != NodeSymbol.CAMPAIGNS && symbol != NodeSymbol.LEARNS;
    int x = 0;
    if (wide || waits) {
      inside.row(1, ' ', Ink.PLAIN); // in a low box, this row is the frame
    }
    if (wide && (tall || !waits)) {
      centred(inside, 1, "term " + node.term(), Ink.term(node.term()));
    } else if (wide) {
      x = inside.text(0, 1, "t" + node.term() + " ", Ink.term(node.term()));
    }
    if (waits) {
      ages.bar(inside, x, tall ? 2 : 1, inside.width() - x, node);
    }
    if (tall) {
      centred(
          inside, 3, remark(node, waits ? ages.timeoutMillis(node) : 0, inside.width()), Ink.DIM);
    }
  }

  private String remark(NodeView node, long timeoutMillis, int room) {
    if (node.alive()
        && content.view().leader().isEmpty()
        && node.leader().isEmpty()
        && node.votedFor().isPresent()
        && content.view().hasNode(node.votedFor().get(), other -> other.role() == Role.CANDIDATE)) {
      return (room >= 15 ? "voted for " : "for ") + node.votedFor().get();
    }
    return timeoutMillis == 0 ? "" : (room >= 15 ? "timeout " : "") + timeoutMillis + " ms";
  }

  private static void centred(Canvas canvas, int y, String text, Ink ink) {
    canvas.fitted(Math.max(0, (canvas.width() - text.length()) / 2), y, text, canvas.width(), ink);
  }
}
