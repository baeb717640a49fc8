package sandstore.lab.view;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import sandstore.proto.AdminState;
import sandstore.proto.LinkRule;
import sandstore.proto.NodeRule;
import sandstore.wire.NodeId;

/** A {@link ClusterView} while one event is being folded into it. Never leaves the fold. */
final class ViewDraft {
  private final ClusterView before;
  private final TreeMap<NodeId, NodeView> nodes;
  private final TreeMap<NodeId, NodeDraft> touched = new TreeMap<>();
  String topology;
  List<LinkRule> faults;
  List<NodeRule> nodeFaults;
  long faultVersion;
  final Elections elections;
  ClusterView.Operations operations;
  OptionalLong files;
  OptionalLong chunks;
  OptionalLong underReplicated;
  long namespaceIndex;
  RepairState repair;
  SiteState sites;
  StoreContents contents;
  AdminState admin;
  ClockView clock;
  HeldMessagesView held;
  SortedMap<String, ClusterView.InvariantState> invariants;

  ViewDraft(ClusterView before) {
    this.before = before;
    nodes = new TreeMap<>(before.nodes());
    topology = before.topology();
    faults = before.faults();
    nodeFaults = before.nodeFaults();
    faultVersion = before.faultVersion();
    elections = new Elections(before.elections());
    operations = before.operations();
    files = before.files();
    chunks = before.chunks();
    underReplicated = before.underReplicated();
    namespaceIndex = before.namespaceIndex();
    repair = before.repairState();
    sites = before.siteState();
    contents = before.contents();
    admin = before.admin();
    clock = before.clock();
    held = before.heldMessages();
    invariants = before.invariants();
  }

  ClusterView before() {
    return before;
  }

  /** The order of the event that is being folded. */
  long order() {
    return before.order() + 1;
  }

  void raiseFaultVersion(long version) {
    faultVersion = Math.max(faultVersion, version);
  }

  /** The draft of a node. An unknown node starts empty. */
  NodeDraft node(NodeId id) {
    NodeView old = nodes.get(id);
    return touched.computeIfAbsent(id, i -> old == null ? new NodeDraft(i) : new NodeDraft(old));
  }

  /** Forgets a node that left the cluster. */
  void remove(NodeId id) {
    repair = repair.without(id);
    forgetCounts();
    touched.remove(id);
    nodes.remove(id);
    for (NodeId other : List.copyOf(nodes.keySet())) {
      var unused = node(other).removeHealth(id.name());
    }
  }

  /** Marks the leader's last count as out of date. */
  void forgetCounts() {
    repair = repair.withHealth(RepairState.ChunkHealth.UNKNOWN.with(repair.health().copies()));
    files = OptionalLong.empty();
    chunks = OptionalLong.empty();
    underReplicated = OptionalLong.empty();
  }

  /** Like {@link #forgetCounts}, after a write or a repair. The count remains as the recent one. */
  void ageCounts() {
    var recent = repair.health().recent();
    forgetCounts();
    repair = repair.withHealth(repair.health().withRecent(recent));
  }

  void rule(LinkRule rule, boolean inForce) {
    List<LinkRule> rules = new ArrayList<>(faults);
    rules.removeIf(r -> r.getFrom().equals(rule.getFrom()) && r.getTo().equals(rule.getTo()));
    if (inForce) {
      rules.add(rule);
    }
    faults = List.copyOf(rules);
    forgetCounts();
  }

  void nodeRule(NodeRule rule, boolean inForce) {
    List<NodeRule> rules = new ArrayList<>(nodeFaults);
    rules.removeIf(r -> r.getNode().equals(rule.getNode()));
    if (inForce) {
      rules.add(rule);
    }
    nodeFaults = List.copyOf(rules);
  }

  ClusterView view() {
    touched.forEach((id, draft) -> nodes.put(id, draft.view()));
    ClusterView after = build();
    if (isSameLeadership(before.leader().orElse(null), after.leader().orElse(null))) {
      return after;
    }
    forgetCounts();
    namespaceIndex = 0;
    return build();
  }

  private ClusterView build() {
    return new ClusterView(
        order(),
        topology,
        Collections.unmodifiableSortedMap(nodes),
        faults,
        nodeFaults,
        faultVersion,
        elections.list(),
        operations,
        files,
        chunks,
        underReplicated,
        namespaceIndex,
        withoutEnded(repair),
        held,
        invariants,
        sites,
        contents,
        admin,
        clock);
  }

  /** No event reports the end of a task whose cause is gone, so each view checks the causes. */
  private RepairState withoutEnded(RepairState before) {
    RepairState now = before.without(work -> !continues(work));
    return now.awaited()
            .filter(wait ->
                !directsRepair(wait.by()) || wait.nodes().stream().noneMatch(nodes::containsKey))
            .isPresent()
        ? now.withAwaited(Optional.empty())
        : now;
  }

  /** A scrub needs its process, any other task its leader, and a drain also its draining node. */
  private boolean continues(RepairState.Work work) {
    if (work.is(RepairState.WorkKind.SCRUB)) {
      NodeView by = nodes.get(work.by());
      return by != null
          && by.process() != NodeView.Process.EXITED
          && by.process() != NodeView.Process.STARTING;
    }
    return directsRepair(work.by())
        && (!work.is(RepairState.WorkKind.DRAIN)
            || repair.draining().stream().anyMatch(node -> work.what().endsWith(" " + node)));
  }

  /** A paused or cut-off leader does not report that it has a successor. */
  private boolean directsRepair(NodeId id) {
    NodeView by = nodes.get(id);
    return by != null
        && by.leads()
        && by.process() != NodeView.Process.EXITED
        && nodes.values().stream().noneMatch(other -> other.leads() && other.term() > by.term());
  }

  private static boolean isSameLeadership(@Nullable NodeView a, @Nullable NodeView b) {
    if (a == null || b == null) {
      return a == null && b == null;
    }
    return a.id().equals(b.id()) && a.incarnation() == b.incarnation() && a.term() == b.term();
  }
}
