// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.health;

import com.google.common.collect.Streams;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import sandstore.lab.reply.Style;
import sandstore.lab.topology.Needs;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.lab.view.RingState;
import sandstore.leaderless.QuorumRules;
import sandstore.leaderless.ValueLimits;
import sandstore.proto.QuorumSettings;
import sandstore.proto.ReplicaTotals;
import sandstore.wire.NodeId;
import sandstore.wire.member.NodeCondition;
import sandstore.wire.settings.TopologyFeature;
import sandstore.wire.text.English;

/** Finds the keys without a quorum, the replicas that differ, and the settings that risk data. */
@Needs(TopologyFeature.QUORUMS)
record QuorumProblems(ClusterView view, FaultList faults) implements ProblemFinder {
  private static final int NAMED_KEYS = 3;

  @Override
  public Stream<Problem> find() {
    return RingState.of(view).stream()
        .flatMap(state ->
            Streams.concat(
                withoutQuorum(state),
                QuorumRules.risks(state.settings()).stream().map(QuorumProblems::risky),
                view.running().stream().flatMap(QuorumProblems::catchingUp),
                differing(state),
                oversized(state),
                siblings(state)));
  }

  private Stream<Problem> withoutQuorum(RingState state) {
    double reads = shareWithout(state, false);
    double writes = shareWithout(state, true);
    if (reads == 0 && writes == 0) {
      return Stream.empty();
    }
    String what = reads == 0 ? "writes" : writes == 0 ? "reads" : "reads and writes";
    double share = Math.max(reads, writes);
    String keys =
        share == 1 ? "all keys" : Math.clamp(Math.round(100 * share), 1, 99) + " % of the keys";
    List<NodeId> ends = new ArrayList<>(view.nodes().keySet());
    ends.add(NodeId.CLIENT);
    return Stream.of(
        new Problem(
                ProblemKind.NO_QUORUM,
                "no quorum for " + keys,
                "%s fail for %s: too few of their replicas work together for %s"
                    .formatted(what, keys, state.quorums()))
            .causedBy(faults.disabling(ends, ProblemKind.DISK_FAULT), Problem.TO_FIX));
  }

  private double shareWithout(RingState state, boolean write) {
    QuorumSettings settings = state.settings();
    int needed = write ? settings.getWrites() : settings.getReads();
    Map<List<NodeId>, Boolean> lacking = new HashMap<>();
    Predicate<List<NodeId>> lacks =
        replicas ->
            view.running().stream()
                .map(NodeView::id)
                .filter(coordinator -> view.connected(NodeId.CLIENT, coordinator))
                .filter(
                    coordinator -> !write || settings.getSloppy() || replicas.contains(coordinator))
                .noneMatch(coordinator ->
                    (settings.getSloppy() ? state.ring().nodes() : replicas)
                            .stream()
                                .filter(node ->
                                    view.connected(coordinator, node)
                                        && serves(node, write, replicas))
                                .count()
                        >= needed);
    return state.ring().share(replicas -> lacking.computeIfAbsent(replicas, lacks::test));
  }

  private boolean serves(NodeId id, boolean write, List<NodeId> replicas) {
    return view.hasNode(
        id,
        node ->
            node.alive()
                && (write
                    ? !view.abilities(id).has(NodeCondition.DISK_FULL)
                    : RingState.totals(node).getPeersList().stream()
                        .filter(peer -> peer.getAwaited() && peer.getLacking() == 0)
                        .noneMatch(peer -> replicas.contains(new NodeId(peer.getNode())))));
  }

  private static Problem risky(QuorumRules.Risk risk) {
    Problem problem =
        new Problem(
            ProblemKind.UNSAFE_SETTING,
            risk.setting(),
            risk.effect() + " (" + risk.setting() + ")");
    return risk.safeOptions().isEmpty()
        ? problem.otherwise("a new cluster with --conflicts siblings avoids that")
        : problem.fixedBy("quorum " + risk.safeOptions());
  }

  private static Stream<Problem> catchingUp(NodeView node) {
    List<String> awaited = RingState.awaited(node);
    boolean some =
        RingState.totals(node).getPeersList().stream()
            .allMatch(peer -> !peer.getAwaited() || peer.getLacking() > 0);
    return awaited.isEmpty()
        ? Stream.empty()
        : Stream.of(
            Problem.fault(
                    ProblemKind.NODE_BEHIND,
                    node.id() + " catches up",
                    "some reads do not count its answer")
                .because(
                    List.of(
                        "after its wipe, it has yet to fetch %s keys of %s"
                            .formatted(some ? "some" : "the", English.and(awaited))))
                .on(List.of(node.id())));
  }

  /** During each write, replicas differ for a moment. That is a problem only if it can last. */
  private Stream<Problem> differing(RingState state) {
    List<NodeId> nodes = state.differing().stream().flatMap(List::stream).distinct().toList();
    List<Problem> obstacles = faults.disabling(nodes);
    boolean repairs = !state.settings().getAntiEntropyOff();
    if (nodes.isEmpty() || (repairs && obstacles.isEmpty() && state.hints() == 0)) {
      return Stream.empty();
    }
    String hints =
        state.hints() == 0 ? "" : "; " + English.count(state.hints(), "hint waits", "hints wait");
    Problem problem =
        new Problem(
                ProblemKind.REPLICAS_DIFFER,
                "replicas differ",
                "some replicas lack versions that others have" + hints)
            .causedBy(obstacles, Problem.TO_FIX)
            .on(nodes);
    return Stream.of(
        repairs || !obstacles.isEmpty()
            ? problem.otherwise("anti-entropy repairs that within seconds")
            : problem.fixedBy("quorum --anti-entropy on"));
  }

  /** Each replica names only its first few keys, so the others appear as those are replaced. */
  private Stream<Problem> oversized(RingState state) {
    List<String> keys =
        view.nodes().values().stream()
            .flatMap(node -> RingState.totals(node).getOversizedKeysList().stream())
            .distinct()
            .sorted()
            .limit(NAMED_KEYS)
            .map(Style::sanitize)
            .toList();
    if (keys.isEmpty()) {
      return Stream.empty();
    }
    boolean more = state.most(ReplicaTotals::getOversized) > keys.size();
    String named = more ? String.join(", ", keys) + " and other keys" : English.and(keys);
    return Stream.of(
        new Problem(
                ProblemKind.SIBLINGS,
                "siblings exceed the limit",
                "the merged versions of %s exceed the limit of %s, so a write that adds a sibling is refused"
                    .formatted(named, ValueLimits.SIBLINGS_TEXT))
            .otherwise(
                "stat shows the siblings, get --sibling saves one, and then put replaces them"));
  }

  private static Stream<Problem> siblings(RingState state) {
    return state.most(ReplicaTotals::getConflicts) == 0
        ? Stream.empty()
        : Stream.of(
            new Problem(
                    ProblemKind.SIBLINGS,
                    "keys have siblings",
                    "concurrent writes have left keys with several values")
                .otherwise("ls marks them; cat shows the siblings, and then put replaces them"));
  }
}
