package sandstore.shell.view;

import static java.util.stream.Collectors.joining;

import com.google.common.base.Joiner;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.HeldMessagesView;
import sandstore.lab.view.NodeFault;
import sandstore.proto.LinkRule;
import sandstore.proto.NodeRule;
import sandstore.wire.LinkEffects;
import sandstore.wire.NodeId;
import sandstore.wire.text.English;

/** The faults of a cluster in a few words. */
public final class FaultSummary {
  private FaultSummary() {}

  /** All faults in a few words; empty without any. */
  public static String of(ClusterView view) {
    List<List<NodeId>> sides = PartitionSides.of(view);
    // After a comma, a count would look like one more node of the last side.
    StringJoiner words = new StringJoiner(sides.size() > 1 ? "; " : ", ");
    if (sides.size() > 1) {
      String names = sides.stream().map(Joiner.on(",")::join).collect(joining(" │ "));
      words.add("partition " + names.replace("node", ""));
    }
    cuts(words, view, sides);
    LinkEffects.PARTIAL.forEach(
        effect -> count(words, view.badLinks(effect::actsOn), effect.adjective + " link"));
    held(words, view.heldMessages());
    count(words, view, NodeSymbol.GONE);
    count(words, view, NodeSymbol.PAUSED);
    count(words, view, NodeSymbol.QUARANTINED);
    count(words, view, NodeSymbol.UNREACHABLE);
    injected(words, view);
    return words.toString();
  }

  /** The faults inside nodes. A fault that several nodes have is named once. */
  private static void injected(StringJoiner words, ClusterView view) {
    Map<String, List<String>> nodesByFault = new LinkedHashMap<>();
    for (NodeRule rule : view.nodeFaults().stream().filter(NodeFault::isFault).toList()) {
      if (rule.getNode().equals(NodeId.S3.name())) {
        words.add("S3 faults");
      } else {
        String fault = String.join(" and ", NodeLabels.injected(rule));
        nodesByFault.computeIfAbsent(fault, key -> new ArrayList<>()).add(rule.getNode());
      }
    }
    nodesByFault.forEach((fault, nodes) ->
        words.add(
            nodes.size() == 1
                ? nodes.get(0) + " " + fault
                : fault + " on " + nodes.size() + " nodes"));
  }

  /** The cuts that no partition explains. A single one is named. */
  private static void cuts(StringJoiner words, ClusterView view, List<List<NodeId>> sides) {
    List<String> oneWay = new ArrayList<>();
    List<String> bothWays = new ArrayList<>();
    for (LinkRule rule : view.faults()) {
      NodeId from = new NodeId(rule.getFrom());
      NodeId to = new NodeId(rule.getTo());
      if (!LinkEffects.blocks(rule) || PartitionSides.separate(sides, from, to)) {
        continue;
      }
      if (!view.blocks(to, from)) {
        oneWay.add(from + " → " + to);
      } else if (from.compareTo(to) < 0) {
        bothWays.add(from + " ↔ " + to);
      }
    }
    if (!bothWays.isEmpty()) {
      words.add(bothWays.size() == 1 ? "cut " + bothWays.get(0) : bothWays.size() + " links cut");
    }
    if (!oneWay.isEmpty()) {
      words.add(oneWay.size() == 1 ? "cut " + oneWay.get(0) : oneWay.size() + " links cut one way");
    }
  }

  /** Held messages; if there are none yet, that a rule holds them. The clock is no fault. */
  private static void held(StringJoiner words, HeldMessagesView messages) {
    long held = messages.held().stream().filter(one -> !one.message().getForClock()).count();
    if (held > 0) {
      words.add(held + " held");
    } else if (!messages.rules().isEmpty()) {
      words.add("holding messages");
    }
  }

  private static void count(StringJoiner to, ClusterView view, NodeSymbol symbol) {
    long nodes = view.nodes().values().stream().filter(n -> NodeSymbol.of(n) == symbol).count();
    if (nodes > 0) {
      to.add(nodes + " " + symbol.word);
    }
  }

  private static void count(StringJoiner to, long n, String noun) {
    if (n > 0) {
      to.add(English.count(n, noun));
    }
  }
}
