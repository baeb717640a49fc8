// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.sequence;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sandstore.lab.view.ClusterView;
import sandstore.proto.LinkRule;
import sandstore.shell.view.PartitionSides;
import sandstore.shell.view.Selection;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.sequence.SequenceRow.Kind;
import sandstore.wire.LinkEffects;
import sandstore.wire.NodeId;

/** The rows that show the present faults of links. Pure. */
public final class LinkRows {
  private LinkRows() {}

  /**
   * The selected link, and the faulty links that no wall of a partition shows. The links of one
   * node share a row.
   */
  public static List<SequenceRow> of(ClusterView view, @Nullable Selection selection) {
    Set<Selection.OfLink> links = new LinkedHashSet<>();
    if (selection instanceof Selection.OfLink link) {
      links.add(link);
    }
    List<List<NodeId>> sides = PartitionSides.of(view);
    for (LinkRule rule : view.faults()) {
      NodeId from = new NodeId(rule.getFrom());
      NodeId to = new NodeId(rule.getTo());
      if (!PartitionSides.separate(sides, from, to)) {
        links.add(Selection.OfLink.between(from, to));
      }
    }
    Map<Object, SequenceRow> rows = new LinkedHashMap<>();
    for (Selection.OfLink link : links) {
      SequenceRow row = row(view, link);
      rows.merge(link.equals(selection) ? link : row.first().from(), row, LinkRows::join);
    }
    return List.copyOf(rows.values());
  }

  private static SequenceRow join(SequenceRow one, SequenceRow other) {
    return one.named(Kind.LINK, "links of " + one.first().from())
        .with(Stream.concat(one.hops().stream(), other.hops().stream()).toList());
  }

  /** A link with its faults. If only one direction has a fault, the row shows that direction. */
  public static SequenceRow row(ClusterView view, Selection.OfLink link) {
    boolean forward =
        view.rule(link.one(), link.other()).isPresent()
            || view.rule(link.other(), link.one()).isEmpty();
    NodeId from = forward ? link.one() : link.other();
    NodeId to = forward ? link.other() : link.one();
    String there = view.rule(from, to).map(LinkEffects::shortWords).orElse("works");
    String back = view.rule(to, from).map(LinkEffects::shortWords).orElse("works");
    Hop hop =
        new Hop(
            link,
            from.name(),
            to.name(),
            there.equals("cut") && !back.equals("cut") ? "cut 1-way" : there,
            view.rule(from, to).isEmpty()
                ? Ink.PLAIN
                : view.connected(from, to) ? Ink.WARN : Ink.BAD,
            Hop.Fate.OPEN,
            Hop.UNKNOWN,
            Hop.UNKNOWN,
            "The link from %s to %s: %s. From %s to %s: %s"
                .formatted(from, to, there, to, from, back));
    return SequenceRow.of(
        Kind.LINK, from + (there.equals(back) ? " ↔ " : " → ") + to, Long.MAX_VALUE, hop);
  }
}
