package sandstore.integration;

import com.google.common.base.Splitter;
import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.lab.view.ViewCodec;
import sandstore.proto.NodeState;
import sandstore.proto.Role;
import sandstore.wire.NodeId;
import sandstore.wire.failover.FailoverPolicy;
import sandstore.wire.failover.HeartbeatState;
import sandstore.wire.failover.InSyncReplicas;

/**
 * One state of a {@code replicated} cluster in memory. The product's {@link FailoverPolicy} chooses
 * its primaries and their views; the model supplies failure detection and replication. After each
 * line, the nodes run until nothing changes. They do not notice the states within a line.
 */
final class FailoverModel {
  /** The fewest views that a wiped node skips. */
  static final long SKIPPED = 100;

  private static final String HOLD = "hold Replicate";

  /** An acknowledged write. */
  record Write(long view, int index) {}

  /** What real nodes do in some runs. */
  private enum Race {
    /** An outdated primary updates its backups before it learns of a newer view. */
    LATE_STEP_DOWN,
    /** A resumed node reads a heartbeat that has waited in its socket. */
    QUEUED_HEARTBEAT
  }

  /** The disk, the process and the side of the partition of one node. */
  static final class Replica {
    final NodeId id;
    NodeView.Process process = NodeView.Process.RUNNING;
    int side;
    boolean primary;
    boolean inSync;
    boolean rejoining;
    InSyncReplicas set;
    List<Write> log = List.of();

    /** The first newer set that a primary has sent to this paused node. */
    Optional<InSyncReplicas> queued = Optional.empty();

    Replica(NodeId id, InSyncReplicas set) {
      this.id = id;
      this.set = set;
    }

    Replica copy() {
      Replica copy = new Replica(id, set);
      copy.process = process;
      copy.side = side;
      copy.primary = primary;
      copy.inSync = inSync;
      copy.rejoining = rejoining;
      copy.log = log;
      copy.queued = queued;
      return copy;
    }

    boolean runs() {
      return process == NodeView.Process.RUNNING;
    }

    boolean isDead() {
      return process == NodeView.Process.EXITED;
    }

    HeartbeatState heartbeat() {
      long lastView = log.isEmpty() ? 0 : log.get(log.size() - 1).view();
      return new HeartbeatState(id, primary, inSync, set, lastView, log.size());
    }
  }

  private final FailoverPolicy policy;
  private final BiFunction<FailoverPolicy, List<HeartbeatState>, FailoverPolicy.Decision> rule;
  final List<Replica> replicas;

  /** The lines that led here. */
  final List<String> lines = new ArrayList<>();

  /** The writes that every node has had at one time. */
  final Set<Write> stable = new HashSet<>();

  /** The writes that all nodes of one side discarded during the last line. */
  final Set<Write> discarded = new HashSet<>();

  /** Whether a pause or a partition has ever made a live node seem dead. */
  boolean silenced;

  boolean held;

  /** The races that the last line could take, and those that it took. */
  private final Set<Race> possible = EnumSet.noneOf(Race.class);

  private Set<Race> taken = Set.of();

  FailoverModel(
      int nodes, BiFunction<FailoverPolicy, List<HeartbeatState>, FailoverPolicy.Decision> rule) {
    this.policy = new FailoverPolicy(IntStream.rangeClosed(1, nodes).mapToObj(NodeId::of).toList());
    this.rule = rule;
    this.replicas = policy.nodes().stream().map(id -> new Replica(id, emptyDisk())).toList();
    settle();
  }

  private FailoverModel(FailoverModel before) {
    policy = before.policy;
    rule = before.rule;
    replicas = before.replicas.stream().map(Replica::copy).toList();
    lines.addAll(before.lines);
    stable.addAll(before.stable);
    silenced = before.silenced;
    held = before.held;
  }

  /** Each line that can follow. */
  List<String> moves() {
    List<String> moves = new ArrayList<>();
    for (Replica node : replicas) {
      if (node.isDead()) {
        moves.addAll(List.of("start " + node.id, "wipe " + node.id));
      } else {
        moves.add((node.runs() ? "pause " : "resume ") + node.id);
        moves.add("kill " + node.id);
        moves.add("kill %1$s; start %1$s".formatted(node.id));
        moves.add("kill %1$s; wipe %1$s; start %1$s".formatted(node.id));
      }
      if (node.runs() && node.primary && !held) {
        moves.add("write " + node.id);
      }
      moves.add("isolate " + node.id);
    }
    Stream.of("kill " + names(node -> !node.isDead()), "start " + names(Replica::isDead))
        .filter(line -> line.contains(","))
        .forEach(moves::add);
    moves.addAll(List.of(HOLD, "heal"));
    return moves;
  }

  String names(Predicate<Replica> which) {
    return replicas.stream()
        .filter(which)
        .map(node -> node.id.name())
        .collect(Collectors.joining(","));
  }

  /** The state after a line, without a race. */
  FailoverModel after(String line) {
    return after(line, Set.of());
  }

  private FailoverModel after(String line, Set<Race> races) {
    FailoverModel next = new FailoverModel(this);
    next.taken = races;
    next.lines.add(races.isEmpty() ? line : line + " " + races);
    Splitter.on("; ").split(line).forEach(next::run);
    next.settle();
    return next;
  }

  /** The states that can follow a line. */
  List<FailoverModel> outcomesOf(String line) {
    FailoverModel usual = after(line);
    return usual.possible.isEmpty()
        ? List.of(usual)
        : Sets.powerSet(EnumSet.allOf(Race.class)).stream()
            .map(races -> after(line, races))
            .toList();
  }

  private boolean takes(Race race) {
    possible.add(race);
    return taken.contains(race);
  }

  private void run(String command) {
    held = command.equals(HOLD) || (held && !command.startsWith("heal"));
    for (Replica node : replicas) {
      if (command.equals("heal")) {
        node.side = 0;
      } else if (command.contains(node.id.name())) {
        run(command.substring(0, command.indexOf(' ')), node);
      }
    }
  }

  private void run(String verb, Replica node) {
    silenced |= verb.equals("pause") || verb.equals("isolate");
    if (verb.equals("resume") || verb.equals("kill")) {
      node.queued
          .filter(set -> verb.equals("resume") && takes(Race.QUEUED_HEARTBEAT))
          .ifPresent(set -> enter(node, set));
      node.queued = Optional.empty();
    }
    switch (verb) {
      case "start", "resume" -> node.process = NodeView.Process.RUNNING;
      case "pause" -> node.process = NodeView.Process.PAUSED;
      case "isolate" -> node.side = replicas.indexOf(node) + 1;
      case "kill" -> {
        node.process = NodeView.Process.EXITED;
        node.primary = false;
        node.inSync = false;
      }
      case "wipe" -> {
        node.set = emptyDisk();
        node.log = List.of();
        node.rejoining = false;
      }
      case "write" -> {
        Write write = new Write(node.set.view(), node.log.size() + 1);
        node.log = Stream.concat(node.log.stream(), Stream.of(write)).toList();
      }
      default -> throw new IllegalArgumentException(verb);
    }
  }

  private InSyncReplicas emptyDisk() {
    return new InSyncReplicas(0, 0, policy.nodes());
  }

  /** The running nodes on the side of this node. */
  List<Replica> groupOf(Replica node) {
    List<Replica> group = new ArrayList<>(replicas);
    group.removeIf(other -> !other.runs() || other.side != node.side);
    return group;
  }

  private void settle() {
    Set<Integer> sides = new HashSet<>();
    for (Replica node : replicas) {
      if (node.runs() && sides.add(node.side)) {
        settle(groupOf(node));
      }
    }
    stable.retainAll(writes());
    replicas.get(0).log.stream()
        .filter(write -> replicas.stream().allMatch(node -> node.log.contains(write)))
        .forEach(stable::add);
  }

  private void settle(List<Replica> group) {
    Set<Write> before = new HashSet<>();
    group.forEach(node -> before.addAll(node.log));
    InSyncReplicas newest = Collections.max(group.stream().map(node -> node.set).toList());
    for (Replica node : group.stream().sorted(Comparator.comparing(one -> one.set)).toList()) {
      // Only the reply to a Replicate request shows a primary that a backup has a newer view.
      boolean deposed = node.primary && node.set.view() < newest.view() && !held;
      if (node.primary && (!deposed || takes(Race.LATE_STEP_DOWN))) {
        replicate(node, group);
      }
      if (deposed) {
        enter(node, newest);
      }
    }
    if (group.stream().noneMatch(node -> node.primary)) {
      var decision = rule.apply(policy, group.stream().map(Replica::heartbeat).toList());
      for (Replica node : group) {
        if (decision.chooses(node.id)) {
          // The model assumes that a random skip leads to an unused view.
          long highest = replicas.stream().mapToLong(one -> one.set.view()).max().orElseThrow();
          long seen = node.rejoining ? highest + SKIPPED : newest.view();
          lead(node, policy.nextView(node.id, seen), decision.inSync());
          replicate(node, group);
        }
      }
    }
    group.forEach(node -> node.log.forEach(before::remove));
    discarded.addAll(before);
  }

  private void lead(Replica node, long view, List<NodeId> inSync) {
    if (writes().stream().anyMatch(write -> write.view() == view)
        || replicas.stream().anyMatch(other -> other.set.view() == view)) {
      throw new AssertionError("view " + view + " is used twice: " + lines);
    }
    enter(node, new InSyncReplicas(view, 1, inSync));
    node.primary = true;
    node.inSync = true;
  }

  private void replicate(Replica primary, List<Replica> group) {
    for (Replica node : replicas) {
      if (!group.contains(node) && primary.set.has(node.id)) {
        enter(primary, primary.set.without(node.id));
      }
      if (node.process == NodeView.Process.PAUSED
          && node.side == primary.side
          && node.queued.isEmpty()) {
        node.queued = Optional.of(primary.set).filter(set -> set.newerThan(node.set));
      }
    }
    List<Replica> backups =
        group.stream().filter(node -> node.set.view() <= primary.set.view()).toList();
    for (Replica backup : held ? List.<Replica>of() : backups) {
      backup.log = primary.log;
      if (!primary.set.has(backup.id)) {
        enter(primary, primary.set.with(backup.id));
      }
    }
    for (Replica backup : backups) {
      enter(backup, primary.set);
      backup.inSync |= !held;
    }
  }

  private void enter(Replica node, InSyncReplicas set) {
    node.primary &= set.view() == node.set.view();
    node.inSync &= set.view() == node.set.view() && set.has(node.id);
    node.rejoining = policy.isRejoining(node.rejoining || node.set.view() == 0, set);
    node.set = set;
  }

  /** The writes that any log has. */
  Set<Write> writes() {
    Set<Write> writes = new HashSet<>();
    replicas.forEach(node -> writes.addAll(node.log));
    return writes;
  }

  /** Equal for states with the same future. Of the changes of a set, only the order matters. */
  String key() {
    StringBuilder key = new StringBuilder().append(silenced).append(held);
    for (Replica node : replicas) {
      key.append('|')
          .append(node.process.name().charAt(0))
          .append(node.primary ? 'p' : node.inSync ? 's' : '-');
      for (Replica other : replicas) {
        key.append(
            (node.side == other.side ? 1 : 0)
                + (node.set.has(other.id) ? 2 : 0)
                + (node.set.newerThan(other.set) ? 4 : 0));
      }
      node.queued.ifPresent(
          set -> key.append(set.view()).append(set.inSync()).append(set.change()));
      key.append(node.set.view()).append(node.rejoining ? 'r' : ':');
      node.log.forEach(
          write -> key.append(write.view()).append(stable.contains(write) ? '!' : ','));
    }
    return key.toString();
  }

  /** What the lab would observe. */
  ClusterView view() {
    var picture = ViewCodec.of(ClusterView.EMPTY).toBuilder().setTopology("replicated");
    for (Replica node : replicas) {
      var shown = picture.addNodesBuilder().setNode(node.id.name()).setProcess(node.process.name());
      shown.setKnown(!node.isDead()).setWiped(node.isDead() && node.set.view() == 0);
      NodeState.Builder state = shown.getStateBuilder().setTerm(node.set.view());
      state.setRole(node.primary ? Role.PRIMARY : node.isDead() ? Role.ROLE_UNKNOWN : Role.BACKUP);
      state.setFirstIndex(1).setLastIndex(node.log.size());
      state.getSyncBuilder().setReplicas(node.set.toProto()).setConfirmed(node.inSync);
      node.log.forEach(
          write -> state.addTermsBuilder().setFirst(write.index()).setTerm(write.view()));
      replicas.stream()
          .filter(other -> other.side != node.side)
          .forEach(other ->
              picture
                  .addFaultsBuilder()
                  .setFrom(node.id.name())
                  .setTo(other.id.name())
                  .setCut(true));
    }
    if (held) {
      picture.getGateBuilder().addRulesBuilder().setKind("Replicate");
    }
    return ViewCodec.view(picture.build(), 1);
  }
}
