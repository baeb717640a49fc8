// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.health;

import com.google.common.collect.Lists;
import com.google.common.collect.Streams;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sandstore.lab.reply.Style;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeFault;
import sandstore.lab.view.SafetySetting;
import sandstore.proto.LinkRule;
import sandstore.proto.NodeRule;
import sandstore.wire.LinkEffects;
import sandstore.wire.NodeId;
import sandstore.wire.member.NodeAbilities;
import sandstore.wire.member.NodeCondition;
import sandstore.wire.settings.TopologyFeature;
import sandstore.wire.text.English;

/** Finds the faults that the user has injected into links, disks, clocks and safety mechanisms. */
record InjectedProblems(ClusterView view, Map<NodeId, NodeAbilities> abilities) {
  private static final int MAX_NAMED_LINKS = 2;
  private static final int MAX_LISTED_LINKS = 6;

  Stream<Problem> find() {
    return Streams.concat(
        cutsBetweenNodes(),
        cutsOfClients(),
        LinkEffects.PARTIAL.stream().flatMap(this::badLinks),
        view.nodeFaults().stream().flatMap(this::ofRule),
        SafetySetting.off(view).stream().map(InjectedProblems::unsafe),
        heldMessages());
  }

  private static Stream<NodeId> ends(LinkRule rule) {
    return Stream.of(new NodeId(rule.getFrom()), new NodeId(rule.getTo()));
  }

  private boolean isCutBothWays(LinkRule rule) {
    return view.rule(new NodeId(rule.getTo()), new NodeId(rule.getFrom()))
        .filter(LinkEffects::blocks)
        .isPresent();
  }

  private Stream<Problem> cutsBetweenNodes() {
    List<LinkRule> cuts =
        view.faults().stream()
            .filter(rule -> LinkEffects.blocks(rule) && ends(rule).allMatch(abilities::containsKey))
            .toList();
    if (cuts.isEmpty()) {
      return Stream.empty();
    }
    List<NodeId> cutOff =
        view.nodeIds(node ->
            abilities.getOrDefault(node.id(), NodeAbilities.HEALTHY).has(NodeCondition.CUT_OFF));
    List<NodeId> others = view.nodeIds(node -> !cutOff.contains(node.id()));
    boolean isPartition =
        !cutOff.isEmpty()
            && cuts.stream().allMatch(this::isCutBothWays)
            && cutOff.stream()
                .noneMatch(one -> others.stream().anyMatch(other -> view.connected(one, other)));
    String headline =
        !isPartition
            ? describe(cuts)
            : others.isEmpty()
                ? "the network is partitioned"
                : NodeCondition.CUT_OFF.describe(cutOff);
    // The headline of a partition stands for the links between its two sides.
    List<LinkRule> inside =
        cuts.stream().filter(rule -> ends(rule).filter(cutOff::contains).count() != 1).toList();
    return Stream.of(
        Problem.fault(ProblemKind.CUT_LINKS, headline, effectOfCuts(cutOff))
            .because(
                isPartition
                    ? listed(others.isEmpty() ? "cut: " : "also cut: ", inside, 0)
                    : listed("", cuts, MAX_NAMED_LINKS))
            .on(isPartition ? cutOff : cuts.stream().flatMap(InjectedProblems::ends).toList())
            .fixedBy("heal"));
  }

  private String effectOfCuts(List<NodeId> cutOff) {
    if (view.has(TopologyFeature.BACKUPS)) {
      return "each side may choose a primary, and acknowledged writes can be lost";
    }
    if (cutOff.size() == abilities.size()) {
      return "no node reaches a majority";
    }
    return (cutOff.isEmpty() ? "" : "the cluster tolerates fewer failures, and ")
        + "some requests may be slow or fail";
  }

  private Stream<Problem> cutsOfClients() {
    List<LinkRule> cuts =
        view.faults().stream()
            .filter(rule -> LinkEffects.blocks(rule) && !ends(rule).allMatch(NodeId::isNode))
            .toList();
    return cuts.isEmpty()
        ? Stream.empty()
        : Stream.of(
            Problem.fault(
                    ProblemKind.CUT_LINKS, describe(cuts), "some requests may be slow or fail")
                .because(listed("", cuts, MAX_NAMED_LINKS))
                .on(
                    cuts.stream()
                        .flatMap(InjectedProblems::ends)
                        .filter(end -> !end.isNode())
                        .toList())
                .fixedBy("heal"));
  }

  /** Two rules for opposite directions are one link. */
  private static List<String> links(List<LinkRule> rules) {
    Set<List<String>> pairs =
        rules.stream()
            .map(rule -> List.of(rule.getFrom(), rule.getTo()))
            .collect(Collectors.toSet());
    return pairs.stream()
        .map(pair ->
            pairs.contains(Lists.reverse(pair))
                ? String.join(" <-> ", new TreeSet<>(pair))
                : String.join(" -> ", pair))
        .distinct()
        .sorted()
        .toList();
  }

  /** A cause that lists the links, if they are more than the headline has named. */
  private static List<String> listed(String label, List<LinkRule> rules, int named) {
    List<String> links = links(rules);
    return links.size() <= named
        ? List.of()
        : List.of(
            label + NamedItems.of(links.stream().limit(MAX_LISTED_LINKS).toList(), links.size()));
  }

  private String describe(List<LinkRule> cuts) {
    List<String> links = links(cuts);
    if (links.size() > MAX_NAMED_LINKS) {
      boolean ofClient = cuts.stream().allMatch(rule -> ends(rule).anyMatch(NodeId.CLIENT::equals));
      return links.size()
          + " links"
          + (ofClient ? " of the client" : "")
          + " are cut"
          + (cuts.stream().anyMatch(this::isCutBothWays) ? "" : " one way");
    }
    return links.size() == 1
        ? "the link " + links.get(0) + " is cut"
        : "the links " + English.and(links) + " are cut";
  }

  private Stream<Problem> badLinks(LinkEffects.Effect effect) {
    int links = view.badLinks(effect::actsOn);
    String headline = English.count(links, effect.adjective + " link");
    return links == 0
        ? Stream.empty()
        : Stream.of(
            new Problem(
                    ProblemKind.BAD_LINKS,
                    headline,
                    "requests may be slow or time out: " + headline)
                .because(listed("", view.faults().stream().filter(effect::actsOn).toList(), 0))
                .fixedBy("heal"));
  }

  /** Leaves out the parts of the rule that are conditions of the node; see {@link NodeProblems}. */
  private Stream<Problem> ofRule(NodeRule rule) {
    NodeId node = new NodeId(rule.getNode());
    NodeAbilities known = abilities.getOrDefault(node, NodeAbilities.HEALTHY);
    NodeRule.Builder rest =
        NodeFault.without(rule, List.of(SafetySetting.values())).toBuilder().clearDiskFails();
    if (known.has(NodeCondition.DISK_FULL)) {
      rest.clearDiskFull().clearDiskLeft();
    }
    if (known.has(NodeCondition.FSYNC_FAILED)) {
      rest.clearFsyncError();
    }
    if (!NodeFault.isFault(rest.build()) || (node.isNode() && !abilities.containsKey(node))) {
      return Stream.empty();
    }
    String headline = Style.sanitize(NodeFault.describe(rest.build()));
    String effect =
        NodeFault.isFault(rest.clone().clearSkewMillis().build())
            ? "some requests may be slow or fail"
            : "its timestamps and leases are wrong";
    return Stream.of(
        Problem.fault(ProblemKind.INJECTED_FAULT, headline, effect)
            .on(
                node,
                node.isNode()
                    ? new Problem.Plural("", Style.sanitize(NodeFault.ofEachNode(rest.build())))
                    : null)
            .fixedBy("heal"));
  }

  private static Problem unsafe(SafetySetting setting) {
    String headline = "unsafe: " + setting.word() + " off";
    return new Problem(
            ProblemKind.UNSAFE_SETTING, headline, setting.meaning() + " (" + headline + ")")
        .fixedBy("unsafe " + setting.word() + " on");
  }

  /** At the manual pace, the rules that hold messages are no fault. */
  private Stream<Problem> heldMessages() {
    int held = ClockAdvice.heldByRules(view).size();
    boolean manual = LeadershipProblems.hasNoTimers(view);
    if (held == 0 && (manual || view.heldMessages().rules().isEmpty())) {
      return Stream.empty();
    }
    String headline =
        held == 0 ? "a rule holds messages" : "the lab holds " + English.count(held, "message");
    Problem problem =
        Problem.fault(ProblemKind.HELD_MESSAGES, headline, "requests may have to wait");
    return Stream.of(
        manual
            ? problem.advise("to deliver the oldest", List.of("step"))
            : problem.fixedBy("heal holds"));
  }
}
