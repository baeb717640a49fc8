// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.process;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import sandstore.lab.FaultHistory;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.cluster.control.FutureMembers;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.eventtext.HeldMessageSentences;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeFault;
import sandstore.lab.view.SafetySetting;
import sandstore.proto.HoldRule;
import sandstore.proto.LinkRule;
import sandstore.proto.NodeRule;
import sandstore.wire.NodeId;

/**
 * Puts the fault rules back that one command has changed, also on members that were added since.
 * Rules that the command did not touch stay as they are now.
 */
record RuleRollback(Cluster cluster, FaultHistory.Change change) {
  /** Returns what is in force again, as clauses; none if the command changed no rule. */
  List<String> run() throws InterruptedException {
    List<String> text = new ArrayList<>();
    restoreLinks(text);
    restoreNodes(text);
    restoreHolds(text);
    return text;
  }

  private void restoreLinks(List<String> text) throws InterruptedException {
    List<LinkRule> before = linkRules(change.before());
    List<LinkRule> after = linkRules(change.after());
    if (differ(before, after)) {
      cluster.faults().changeLinks(now -> reverted(now, before, after));
      cluster.settleOwnEvents();
      int faulty = cluster.view().badLinks(rule -> true);
      text.add(
          faulty == 0
              ? "no link has a fault now"
              : Quantities.count(faulty, "link has", "links have") + " a fault now");
    }
  }

  private List<LinkRule> linkRules(FaultHistory.State state) {
    List<LinkRule> rules = state.links();
    for (NodeId node : addedSince()) {
      rules = FutureMembers.extend(rules, node, cluster.view().sites().siteOf(node));
    }
    return rules;
  }

  private void restoreNodes(List<String> text) throws InterruptedException {
    List<NodeRule> before = nodeRules(change.before().view());
    List<NodeRule> after = nodeRules(change.after().view());
    if (!differ(before, after)) {
      return;
    }
    cluster.faults().changeNodes(now -> reverted(now, before, after));
    for (SafetySetting setting : SafetySetting.values()) {
      boolean off = before.stream().anyMatch(setting::isOff);
      if (off != after.stream().anyMatch(setting::isOff)) {
        text.add(setting.word() + (off ? " is OFF again on all nodes" : " is on again"));
      }
    }
    for (String node :
        Stream.concat(before.stream(), after.stream()).map(NodeRule::getNode).distinct().toList()) {
      NodeRule faults = faultsOf(node, before);
      if (!faults.equals(faultsOf(node, after))) {
        text.add(
            NodeFault.doesSomething(faults)
                ? NodeFault.describe(faults)
                : "the injected fault of " + node + " is removed");
      }
    }
  }

  /** A new member starts with the safety settings of the cluster. */
  private List<NodeRule> nodeRules(ClusterView view) {
    List<NodeRule> rules = new ArrayList<>(view.nodeFaults());
    for (NodeId node : addedSince()) {
      NodeRule.Builder rule = NodeFault.none(node.name()).toBuilder();
      SafetySetting.off(view).forEach(setting -> setting.set(rule, true));
      rules.add(rule.build());
    }
    return rules;
  }

  private static NodeRule faultsOf(String node, List<NodeRule> rules) {
    NodeRule own =
        rules.stream()
            .filter(rule -> rule.getNode().equals(node))
            .findFirst()
            .orElse(NodeFault.none(node));
    return NodeFault.without(own, List.of(SafetySetting.values()));
  }

  private void restoreHolds(List<String> text) throws InterruptedException {
    List<HoldRule> before = change.before().view().heldMessages().rules();
    List<HoldRule> after = change.after().view().heldMessages().rules();
    if (differ(before, after)) {
      cluster.faults().changeHolds(now -> reverted(now, before, after));
      text.add(
          before.isEmpty()
              ? "the lab holds no more messages"
              : "held from now on: " + String.join("; ", HeldMessageSentences.rules(before)));
    }
  }

  private List<NodeId> addedSince() {
    return cluster.nodes().stream()
        .filter(node -> change.after().view().node(node).isEmpty())
        .toList();
  }

  private static boolean differ(List<?> before, List<?> after) {
    return !Set.copyOf(before).equals(Set.copyOf(after));
  }

  private static <T> Collection<T> reverted(Collection<T> now, List<T> before, List<T> after) {
    return Stream.concat(
            now.stream().filter(rule -> before.contains(rule) || !after.contains(rule)),
            before.stream().filter(rule -> !after.contains(rule)))
        .distinct()
        .toList();
  }
}
