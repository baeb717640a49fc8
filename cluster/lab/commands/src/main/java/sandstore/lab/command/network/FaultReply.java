package sandstore.lab.command.network;

import com.google.common.collect.Multimaps;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import sandstore.lab.CommandContext;
import sandstore.lab.command.shared.NodeText;
import sandstore.lab.condition.StatusDocument;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeFault;
import sandstore.lab.view.NodeView;
import sandstore.proto.LinkRule;
import sandstore.proto.NodeRule;
import sandstore.wire.NodeId;

/**
 * Changes faults for a command, and replies with the rules in force and the nodes that do not have
 * them yet.
 *
 * @param verb the name of the command
 */
public record FaultReply(CommandContext context, String verb) {
  void changeLinks(UnaryOperator<Collection<LinkRule>> change, String text)
      throws InterruptedException {
    send(context.faults().changeLinks(change), text);
  }

  /**
   * The faults after a change.
   *
   * @param rules all faults that are now active
   * @param nodeRules the faults of nodes, in words
   * @param pending nodes that have not received the change, for example because they are paused
   */
  @ResultKind({
    "cut",
    "partition",
    "isolate",
    "slow",
    "lose",
    "duplicate",
    "hold",
    "heal",
    "disk",
    "skew",
    "inject",
    "unsafe"
  })
  record Faults(List<StatusDocument.Fault> rules, List<String> nodeRules, List<NodeId> pending) {}

  /** Changes the faults of these nodes, and replies with all faults that they have now. */
  public void changeNodes(List<NodeId> nodes, UnaryOperator<NodeRule.Builder> change)
      throws InterruptedException {
    Collection<NodeId> updated = updateNodes(nodes, change);
    ClusterView view = context.view();
    var byEffect =
        Multimaps.index(
            nodes, n -> NodeFault.effects(view.nodeFault(n).orElse(NodeFault.none(n.name()))));
    String faults =
        byEffect.keySet().stream()
            .map(effect -> NodeText.joined(byEffect.get(effect)) + ": " + effect)
            .collect(Collectors.joining("; "));
    send(updated, faults);
  }

  /** The same with another text. */
  public void changeNodes(List<NodeId> nodes, UnaryOperator<NodeRule.Builder> change, String text)
      throws InterruptedException {
    send(updateNodes(nodes, change), text);
  }

  /** Returns the nodes that have the new rules already. */
  private Collection<NodeId> updateNodes(List<NodeId> nodes, UnaryOperator<NodeRule.Builder> change)
      throws InterruptedException {
    UnaryOperator<Collection<NodeRule>> changeAll =
        rules -> {
          Map<String, NodeRule> byNode = new TreeMap<>();
          rules.forEach(r -> byNode.put(r.getNode(), r));
          for (NodeId node : nodes) {
            NodeRule rule = byNode.getOrDefault(node.name(), NodeFault.none(node.name()));
            byNode.put(node.name(), change.apply(rule.toBuilder()).build());
          }
          return byNode.values();
        };
    return context.faults().changeNodes(changeAll);
  }

  /**
   * @param updated the nodes that have the new rules already
   */
  void send(Collection<NodeId> updated, String text) {
    ClusterView view = context.view();
    List<NodeId> pending =
        view.nodes().keySet().stream().filter(n -> !updated.contains(n)).toList();
    // A node that has ended gets the rules when it starts; that needs no warning.
    List<NodeId> paused =
        pending.stream()
            .filter(id -> view.hasNode(id, n -> n.process() == NodeView.Process.PAUSED))
            .toList();
    List<String> lines = new ArrayList<>(List.of(text));
    if (!paused.isEmpty()) {
      lines.add(
          Style.WARN.of("pending: ")
              + NodeText.joined(paused)
              + " will apply this change when resumed");
    }
    List<String> nodeRules = view.nodeFaults().stream().map(NodeFault::describe).toList();
    context.result(verb, new Faults(StatusDocument.of(view).faults(), nodeRules, pending), lines);
  }
}
