// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.health;

import com.google.common.base.Joiner;
import com.google.common.collect.Lists;
import com.google.common.collect.Streams;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import sandstore.lab.eventtext.BlockedRepairText;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.lab.view.SafetySetting;
import sandstore.proto.ExitReason;
import sandstore.proto.Health;
import sandstore.proto.NodeRule;
import sandstore.proto.Quarantined;
import sandstore.proto.Role;
import sandstore.wire.NodeId;
import sandstore.wire.member.NodeAbilities;
import sandstore.wire.member.NodeCondition;
import sandstore.wire.settings.TopologyFeature;
import sandstore.wire.text.English;

/** Turns the conditions of the nodes into problems, each with the commands that end it. */
record NodeProblems(ClusterView view, Map<NodeId, NodeAbilities> abilities) {
  Stream<Problem> find() {
    return Streams.concat(Stream.of(NodeCondition.values()).flatMap(this::inCondition), behind());
  }

  /** Whether the node cannot serve again until its metadata is replaced. */
  static boolean needsWipe(NodeView node) {
    return !node.wiped() && node.hasBadMetadata();
  }

  /** Whether the node can start only as a new member, which a majority must admit. */
  static boolean needsAdmission(NodeView node, ClusterView view) {
    return node.wiped()
        && view.has(TopologyFeature.CONSENSUS)
        && !SafetySetting.off(view).contains(SafetySetting.IDENTITY);
  }

  private boolean has(NodeId node, NodeCondition condition) {
    return abilities.getOrDefault(node, NodeAbilities.HEALTHY).has(condition);
  }

  /** A quarantine outlasts the process: starting such a node again would not help. */
  private boolean isIn(NodeView node, NodeCondition condition) {
    if (condition == NodeCondition.QUARANTINED) {
      return needsWipe(node);
    }
    return has(node.id(), condition) && !(condition == NodeCondition.DEAD && needsWipe(node));
  }

  private Stream<Problem> inCondition(NodeCondition condition) {
    List<NodeId> nodes = view.nodeIds(node -> isIn(node, condition));
    if (nodes.isEmpty()) {
      return Stream.empty();
    }
    String names = Joiner.on(',').join(nodes);
    Problem down =
        problem(
            ProblemKind.NODE_DOWN,
            condition,
            nodes,
            QuorumState.workingLeader(view).isPresent() || view.has(TopologyFeature.QUORUMS)
                ? "the cluster tolerates fewer failures"
                : "no request is served there");
    return switch (condition) {
      case DEAD ->
          Stream.of(
              down.because(exitCauses(nodes))
                  .advise(Problem.TO_FIX, afterHeal(hasBadDisk(nodes), "start " + names)));
      case WIPED ->
          Stream.of(
              view.hasNode(nodes.get(0), node -> needsAdmission(node, view))
                  ? throughLeader(down, Problem.TO_FIX, "start " + names)
                  : down.advise(Problem.TO_FIX, afterHeal(hasBadDisk(nodes), "start " + names)));
      case PAUSED -> Stream.of(down.fixedBy("resume " + names));
      case STARTING -> Stream.of(down.because(exitCauses(nodes)));
      case UNREACHABLE, AWAY ->
          Stream.of(
              problem(
                      ProblemKind.NODE_DOWN,
                      condition,
                      nodes,
                      "the lab cannot tell what works there")
                  .because(exitCauses(nodes))
                  .otherwise("check the host and its network"));
      case QUARANTINED -> nodes.stream().map(node -> quarantined(view.node(node).orElseThrow()));
      case DISK_FAILING ->
          Stream.of(
              problem(
                      ProblemKind.DISK_FAULT,
                      condition,
                      nodes,
                      "nothing can be read or stored there")
                  .fixedBy("heal"));
      case DISK_FULL -> nodes.stream().map(this::fullDisk);
      case FSYNC_FAILED ->
          Stream.of(
              new Problem(
                      ProblemKind.FSYNC_FAILED,
                      "an fsync failed on " + English.and(nodes),
                      "no new chunks are stored on "
                          + English.and(nodes)
                          + ", because an fsync failed there")
                  .on(nodes)
                  .advise(Problem.TO_FIX, restart(nodes)));
      case JOINING -> nodes.stream().map(this::halfAdded);
      case DRAINING -> nodes.stream().map(this::draining);
      case SLOW ->
          Stream.of(
              problem(
                      ProblemKind.SLOW_NODE,
                      condition,
                      nodes,
                      "new chunks go to other nodes if possible")
                  .otherwise("metrics shows the latencies"));
      case CUT_OFF, CLIENT_CUT_OFF -> Stream.empty(); // InjectedProblems describes the links
      case WITNESS, LEARNER -> Stream.empty();
    };
  }

  private static Problem problem(
      ProblemKind kind, NodeCondition condition, List<NodeId> nodes, String effect) {
    Problem problem = Problem.fault(kind, condition.describe(nodes), effect);
    return nodes.size() == 1
        ? problem.on(
            nodes.get(0),
            new Problem.Plural(
                condition.predicate(false), "each node " + condition.predicate(true)))
        : problem.on(nodes);
  }

  private List<String> exitCauses(List<NodeId> nodes) {
    return view.nodes().values().stream()
        .filter(node -> nodes.contains(node.id()) && !node.exitCause().isEmpty())
        .filter(node -> !isKnownToUser(node.exitReason()))
        .map(node -> (nodes.size() == 1 ? "" : node.id() + ": ") + node.exitCause())
        .toList();
  }

  private static boolean isKnownToUser(ExitReason reason) {
    return !NodeView.actOfLab(reason.getKind()).isEmpty() && reason.getDetail().isEmpty();
  }

  /** Whether an injected fault of a disk could end one of these nodes again after a start. */
  private boolean hasBadDisk(List<NodeId> nodes) {
    return nodes.stream()
        .flatMap(node -> view.nodeFault(node).stream())
        .anyMatch(rule -> rule.getDiskFails() || rule.getDiskFull());
  }

  private static List<String> afterHeal(boolean heal, String... commands) {
    return heal ? Lists.asList("heal", commands) : List.of(commands);
  }

  /** A paused node cannot stop in order. */
  private List<String> restart(List<NodeId> nodes) {
    List<String> commands = new ArrayList<>(afterHeal(hasBadDisk(nodes)));
    commands.addAll(resume(nodes));
    commands.add("restart " + Joiner.on(',').join(nodes));
    return commands;
  }

  private List<String> resume(List<NodeId> needed) {
    List<NodeId> paused = view.nodeIds(node -> has(node.id(), NodeCondition.PAUSED));
    return Collections.disjoint(paused, needed)
        ? List.of()
        : List.of("resume " + Joiner.on(',').join(paused));
  }

  /** Recommends commands that change the membership, once a leader can commit them. */
  private Problem throughLeader(Problem problem, String purpose, String... commands) {
    if (QuorumState.workingLeader(view).isEmpty()) {
      return problem;
    }
    boolean obstructed = !view.faults().isEmpty() || hasBadDisk(List.copyOf(abilities.keySet()));
    return problem.advise(purpose, afterHeal(obstructed, commands));
  }

  private Problem quarantined(NodeView node) {
    NodeId id = node.id();
    List<String> reasons =
        node.quarantines().isEmpty()
            ? List.of(node.exitCause())
            : node.quarantines().stream().map(NodeProblems::reason).toList();
    Problem problem =
        problem(
                ProblemKind.QUARANTINED,
                NodeCondition.QUARANTINED,
                List.of(id),
                "it takes no part in writes")
            .because(reasons);
    List<String> commands = new ArrayList<>(resume(List.of(id)));
    if (node.process() != NodeView.Process.EXITED) {
      commands.add("stop " + id);
    }
    commands.addAll(List.of("wipe " + id, "start " + id));
    String[] replace = commands.toArray(String[]::new);
    if (view.has(TopologyFeature.CONSENSUS)) {
      return throughLeader(problem, replacement(node), replace);
    }
    Problem advised =
        problem.advise(
            replacement(node),
            afterHeal(!view.faults().isEmpty() || hasBadDisk(List.of(id)), replace));
    return view.has(TopologyFeature.LOG)
        ? advised
        : advised.discarding("the keys of " + id + ", with any write that only this node has");
  }

  private static String reason(Quarantined reported) {
    return switch (reported.getWhat()) {
      case "peer", "copy", "history", "meta", "" -> reported.getReason();
      case "versions" -> "its file of versions is damaged: " + reported.getReason();
      case "log", "snapshot" ->
          "its " + reported.getWhat() + " is damaged: " + reported.getReason();
      default -> reported.getWhat() + ": " + reported.getReason();
    };
  }

  private static String replacement(NodeView node) {
    if (node.isQuarantinedFor("history")) {
      return "its folder may hold acknowledged writes that the others lack, so copy it first; then";
    }
    if (node.isQuarantinedFor("copy")) {
      return "put its newest folder back, or let it fetch its keys from the other replicas";
    }
    return node.isQuarantinedFor("peer")
        ? "put its newest folder back, or let it join as a new member"
        : node.isQuarantinedFor("versions")
            ? "to fetch its keys from the other replicas"
            : "to replace its metadata";
  }

  private Problem fullDisk(NodeId node) {
    Problem problem =
        problem(
            ProblemKind.DISK_FAULT,
            NodeCondition.DISK_FULL,
            List.of(node),
            view.has(TopologyFeature.CHUNKS) ? "it accepts no new chunks" : "it accepts no writes");
    return view.nodeFault(node).filter(NodeRule::getDiskFull).isPresent()
        ? problem.fixedBy("heal")
        : problem.otherwise("free some space on its disk; df shows how much is left");
  }

  private Problem halfAdded(NodeId node) {
    return throughLeader(
        problem(
                ProblemKind.HALF_ADDED,
                NodeCondition.JOINING,
                List.of(node),
                has(node, NodeCondition.LEARNER)
                    ? "it does not vote"
                    : "it does not receive the log")
            .because(List.of("a membership change has not finished")),
        "to make it a full member",
        "member add " + node);
  }

  private List<String> obstaclesOfRepair() {
    return view.repairState()
        .health()
        .recent()
        .map(count -> BlockedRepairText.lines(count.getBlocked()))
        .orElse(List.of());
  }

  private Problem draining(NodeId node) {
    boolean drained = view.repairState().drained().contains(node);
    String state = drained ? "drained" : "draining";
    Problem problem =
        Problem.fault(ProblemKind.DRAINING, node + " is " + state, "it accepts no new chunks")
            .on(node, new Problem.Plural("are " + state, "each node is " + state))
            .because(drained ? List.of() : obstaclesOfRepair());
    String removal =
        drained && new ModeLimits(view).canRemove(node)
            ? "\"member remove " + node + "\" removes it; "
            : "";
    return QuorumState.workingLeader(view).isEmpty()
        ? problem
        : problem.advise(removal + "to use it again", List.of("drain " + node + " --off"));
  }

  /**
   * The running nodes that are out of touch with the leader, although no known fault is between.
   */
  private Stream<Problem> behind() {
    return QuorumState.workingLeader(view).stream()
        .flatMap(leader ->
            view.running().stream()
                .filter(node ->
                    !node.leads()
                        && view.connected(leader.id(), node.id())
                        && !has(node.id(), NodeCondition.JOINING))
                .flatMap(node -> behind(leader, node.id()).stream()));
  }

  private Optional<Problem> behind(NodeView leader, NodeId node) {
    NodeView.Replicator progress = leader.replicators().get(node);
    String headline;
    if (leader.health().getOrDefault(node, Health.ALIVE) != Health.ALIVE) {
      headline = leader.id() + " does not hear " + node;
    } else if (leader.role() == Role.PRIMARY
        && progress != null
        && !progress.state().equals(NodeView.Replicator.IN_SYNC)) {
      headline = node + " is not in sync";
    } else {
      return Optional.empty();
    }
    String log =
        new ModeLimits(view).controls(node) ? "\"logs " + node + "\"" : "the log on its host";
    return Optional.of(
        Problem.fault(ProblemKind.NODE_BEHIND, headline, "the cluster tolerates fewer failures")
            .on(List.of(node))
            .otherwise("if this lasts, " + log + " may show the cause"));
  }
}
