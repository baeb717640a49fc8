// SPDX-License-Identifier: Apache-2.0
package sandstore.operator;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import sandstore.lab.chaos.operator.OperatorPlan;
import sandstore.lab.chaos.operator.OperatorStep;
import sandstore.lab.chaos.operator.OperatorStep.Kind;
import sandstore.lab.chaos.operator.OperatorTarget;
import sandstore.lab.chaos.operator.ReplicaCensus;
import sandstore.lab.cluster.state.MemoryHome;
import sandstore.lab.syntax.UsageException;
import sandstore.node.journal.UnsafeSwitches;
import sandstore.node.metadata.Namespace;
import sandstore.node.metadata.VersionQueries;
import sandstore.node.placement.ClusterCopies;
import sandstore.node.placement.PlacementPolicy;
import sandstore.node.repair.MemoryLeader;
import sandstore.node.service.MemoryEndpoints;
import sandstore.node.service.NamespaceAccess;
import sandstore.node.service.UploadPlanner;
import sandstore.operator.MemoryNodes.Condition;
import sandstore.operator.MemoryNodes.Host;
import sandstore.proto.AdmitNode;
import sandstore.proto.ChunkRefusal;
import sandstore.proto.Health;
import sandstore.proto.Member;
import sandstore.proto.Operation;
import sandstore.proto.ReportRequest;
import sandstore.proto.Result;
import sandstore.proto.RetireNode;
import sandstore.proto.SetDraining;
import sandstore.proto.VersionsRequest;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.SiteMap;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.chunk.ChunkRefs;
import sandstore.wire.chunk.PlacementName;
import sandstore.wire.member.NodeAbilities;
import sandstore.wire.member.WriteRule;
import sandstore.wire.settings.NodeSettings;

/**
 * A cluster in memory, with a clock of its own. The state machine, the upload planner, repair, the
 * checks of drains and removals, and the home's number of copies are the product's code. Raft is
 * one log that takes entries while a majority of the voters runs.
 */
final class MemoryTarget implements OperatorTarget {
  private static final int MAX_ROUNDS = 60;

  /**
   * In rounds of a second: longer than the grace period, and than the pause after a failed copy.
   */
  private static final int QUIET_ROUNDS = 12;

  private final OperatorPlan plan;
  private final MemoryHome home;

  /** The copies and deletions that the leader has begun. */
  private final Deque<Runnable> underWay = new ArrayDeque<>();

  private final MemoryJournal journal = new MemoryJournal(underWay::add);
  private final MemoryNodes nodes;
  private final MemoryClient client;
  private @Nullable NodeId leads;
  private MemoryLeader leader;
  private long millis = 1_000_000;
  private int lastNode;

  MemoryTarget(OperatorPlan plan) {
    this.plan = plan;
    home = new MemoryHome(plan);
    nodes = new MemoryNodes(journal, home::sites, underWay::add);
    home.zones().forEach(this::admit);
    lastNode = plan.nodes();
    var access =
        new NamespaceAccess(
            NodeId.of(1),
            new UnsafeSwitches(journal),
            () -> millis,
            () -> NodeSettings.NEWEST_FORMAT,
            home::sites);
    var planner =
        new UploadPlanner(
            OperatorPlan.CHUNK_BYTES,
            new ClusterCopies(0, 0, home::copies),
            access,
            this::members,
            Set::of,
            PlacementPolicy.named(plan.placement()));
    client =
        new MemoryClient(
            new MemoryEndpoints(planner, nodes),
            nodes,
            home,
            PlacementName.usesZones(plan.placement()));
    plan.folders().forEach(client::makeFolder);
    elect();
  }

  /** Those that the log has not retired. */
  private List<Member> members() {
    List<Member> members = new ArrayList<>();
    nodes.hosts.forEach((node, host) -> {
      if (!journal.namespace().members().removed(node)) {
        members.add(
            Member.newBuilder()
                .setNode(node.name())
                .setZone(home.zones().get(node))
                .setHealth(host.alive ? Health.ALIVE : Health.DEAD)
                .setRefusal(
                    ChunkRefusal.newBuilder()
                        .setQuarantined(host.quarantined)
                        .setFsyncFailed(host.fsyncFailed))
                .setFreeBytes(
                    host.full
                        ? 0
                        : (100L << 30) - (long) host.disk.size() * OperatorPlan.CHUNK_BYTES)
                .build());
      }
    });
    return members;
  }

  private boolean hasMajority(Collection<NodeId> voters) {
    return voters.stream().filter(nodes::takesPart).count() > voters.size() / 2;
  }

  /** A new leader knows nothing of the old one's reports and copies. */
  private void elect() {
    if (leads == null || !nodes.takesPart(leads) || !hasMajority(home.voters())) {
      leads =
          hasMajority(home.voters())
              ? home.voters().stream().filter(nodes::takesPart).findFirst().orElseThrow()
              : null;
      leader =
          new MemoryLeader(
              journal,
              nodes,
              PlacementPolicy.named(plan.placement()),
              this::members,
              new ClusterCopies(0, 0, home::copies),
              () -> millis);
      underWay.clear();
    }
  }

  @Override
  public Result apply(OperatorStep step) {
    try {
      return perform(step);
    } catch (UsageException | DefiniteFailure refused) {
      return Result.REFUSED;
    } catch (CompletionException e) {
      if (e.getCause() instanceof DefiniteFailure) {
        return Result.REFUSED;
      }
      throw e;
    } finally {
      elect();
    }
  }

  private Result perform(OperatorStep step) {
    List<NodeId> named =
        nodes.hosts.keySet().stream()
            .filter(node ->
                step.target().equals(node.name()) || step.target().equals(home.zones().get(node)))
            .toList();
    switch (step.kind()) {
      case KILL -> named.forEach(node -> nodes.hosts.get(node).alive = false);
      case QUARANTINE -> named.forEach(node -> nodes.hosts.get(node).quarantined = true);
      case FAIL_FSYNC -> named.forEach(node -> nodes.hosts.get(node).fsyncFailed = true);
      case START -> start(named);
      case RESTART -> {
        leads = null;
        nodes.hosts.values().forEach(host -> host.full = false);
        start(List.copyOf(nodes.hosts.keySet()));
      }
      case WIPE ->
          named.stream()
              .map(node -> nodes.hosts.get(node))
              .filter(host -> !host.alive)
              .forEach(host -> {
                host.wiped = true;
                host.disk.clear();
              });
      case FILL_DISK, FREE_DISK ->
          named.forEach(node -> nodes.hosts.get(node).full = step.kind() == Kind.FILL_DISK);
      case SCRUB ->
          nodes.hosts.values().stream()
              .filter(host -> host.alive)
              .forEach(host -> List.copyOf(host.disk.keySet()).forEach(host::read));
      case SET_COPIES -> {
        int copies = Integer.parseInt(step.target());
        require(
            copies <= home.zones().keySet().stream().filter(home.sites()::storesChunks).count());
        home.setCopies(copies);
      }
      case RECOVER -> recover();
      case WAIT -> {}
      default -> {
        return performWithLeader(step, named);
      }
    }
    return Result.DONE;
  }

  private Result performWithLeader(OperatorStep step, List<NodeId> named) {
    require(leads != null);
    switch (step.kind()) {
      case PUT_SMALL -> client.put(step.target(), 5);
      case PUT_LARGE -> client.put(step.target(), OperatorPlan.LARGE_BYTES);
      case DELETE -> client.delete(step.target());
      case MOVE -> client.move(step.target(), step.path());
      case COPY -> client.copy(step.target(), step.path());
      case CONVERT -> {
        return client.convert(plan.pathsIn(step.target())) ? Result.DONE : Result.FAILED;
      }
      case ADD -> {
        home.add(NodeId.of(++lastNode), step.target());
        admit(NodeId.of(lastNode), step.target());
      }
      case DRAIN, END_DRAIN -> named.forEach(node -> drain(node, step.kind() == Kind.DRAIN));
      case REMOVE, FORCE_REMOVE ->
          named.forEach(node -> remove(node, step.kind() == Kind.FORCE_REMOVE));
      case REBALANCE -> leader.rebalance();
      case CORRUPT ->
          named.forEach(node ->
              client
                  .chunks(step.path())
                  .forEach(chunk ->
                      nodes
                          .hosts
                          .get(node)
                          .disk
                          .replace(
                              ChunkKey.of(ChunkRefs.idOn(chunk, node.name())),
                              Condition.SOUND,
                              Condition.ROTTEN)));
      default -> throw new AssertionError(step);
    }
    return Result.DONE;
  }

  private static void require(boolean possible) {
    if (!possible) {
      throw new UsageException("the lab refuses this step");
    }
  }

  private void commit(Operation.Builder operation) {
    assertThat(journal.propose(operation.setAtMillis(millis).build()).join().result().hasFailure())
        .as("%s", operation)
        .isFalse();
  }

  private void admit(NodeId node, String zone) {
    commit(
        Operation.newBuilder()
            .setAdmitNode(
                AdmitNode.newBuilder()
                    .setNode(node.name())
                    .setZone(zone)
                    .setGeneration(journal.namespace().members().generation(node) + 1)));
    nodes.hosts.put(node, new Host());
  }

  private void retire(NodeId node) {
    commit(
        Operation.newBuilder()
            .setRetireNode(
                RetireNode.newBuilder()
                    .setNode(node.name())
                    .setGeneration(journal.namespace().members().generation(node))));
  }

  /** A wiped node needs a majority that admits its next generation. */
  private void start(List<NodeId> named) {
    named.forEach(node -> nodes.hosts.get(node).fsyncFailed = false);
    named.stream().map(node -> nodes.hosts.get(node)).forEach(host -> host.alive = !host.wiped);
    for (NodeId node : named) {
      if (nodes.hosts.get(node).wiped && hasMajority(home.voters())) {
        home.add(node, home.zones().get(node));
        admit(node, home.zones().get(node));
      }
    }
  }

  private void drain(NodeId node, boolean on) {
    if (on) {
      require(leavesWrites(node));
      leader.checkDrain(node);
    }
    commit(
        Operation.newBuilder()
            .setSetDraining(SetDraining.newBuilder().setNode(node.name()).setOn(on)));
  }

  private boolean leavesWrites(NodeId leaving) {
    Map<NodeId, NodeAbilities> abilities = new TreeMap<>();
    for (Member member : members()) {
      NodeId node = new NodeId(member.getNode());
      abilities.put(
          node,
          NodeAbilities.of(member, journal.namespace().draining().contains(node), home.sites()));
    }
    return new WriteRule(home.copies().getWanted(), home.copies().getMinimum(), home.sites())
        .objectionWithout(leaving, abilities)
        .isEmpty();
  }

  private void remove(NodeId node, boolean force) {
    require(force || (!leader.needsForce(node) && leavesWrites(node)));
    require(nodes.hosts.size() > home.copies().getMinimum());
    require(hasMajority(home.voters().stream().filter(voter -> !voter.equals(node)).toList()));
    retire(node);
    nodes.hosts.remove(node);
    home.remove(node);
  }

  /** The nodes that do not run are lost. They can only return as new generations. */
  private void recover() {
    require(leads == null && nodes.hosts.keySet().stream().anyMatch(nodes::takesPart));
    nodes.hosts.forEach((node, host) -> {
      home.setVote(node, host.alive);
      if (!host.alive) {
        retire(node);
        host.wiped = true;
        host.disk.clear();
      }
    });
  }

  /**
   * Without {@code toTheEnd}, the copies of the one round are still under way during the next step.
   */
  @Override
  public void advance(boolean toTheEnd) {
    int quiet = 0;
    boolean busy = leads != null;
    for (int round = 0; busy && round < MAX_ROUNDS && quiet < QUIET_ROUNDS; round++) {
      millis += toTheEnd ? 1000 : 250;
      long index = journal.namespace().lastIndex();
      while (!underWay.isEmpty()) {
        underWay.remove().run();
      }
      busy = reportAndTick() && toTheEnd;
      quiet = journal.namespace().lastIndex() == index ? quiet + 1 : 0;
    }
    // A round can find damage. The nodes report it in the next one.
    if (leads != null) {
      var unused = reportAndTick();
    }
  }

  private boolean reportAndTick() {
    nodes.hosts.keySet().stream()
        .filter(nodes::takesPart)
        .forEach(node -> leader.accept(nodes.report(node)));
    return leader.tick();
  }

  @Override
  public Optional<ReplicaCensus> census() {
    Namespace namespace = journal.namespace();
    VersionQueries versions = namespace.versionQueries();
    ReplicaCensus.Builder census = new ReplicaCensus.Builder();
    for (String path : plan.paths()) {
      versions
          .list(VersionsRequest.newBuilder().setPath(path).build())
          .getFilesList()
          .forEach(history -> census.add(history, versions::manifest));
    }
    Map<ChunkKey, ReplicaCensus.Chunk> chunks =
        Maps.uniqueIndex(census.chunks(), chunk -> ChunkKey.of(chunk.ref().getId()));
    SortedMap<String, ReplicaCensus.Member> members = new TreeMap<>();
    SiteMap sites = home.sites();
    boolean hidden = false;
    for (Member member : members()) {
      NodeId node = new NodeId(member.getNode());
      Host host = nodes.hosts.get(node);
      members.put(
          node.name(),
          new ReplicaCensus.Member(
              member.getZone(),
              host.alive,
              sites.storesChunks(node)
                  && !namespace.draining().contains(node)
                  && !host.quarantined));
      hidden |= host.alive && host.disk.containsValue(Condition.ROTTEN);
      ReportRequest unsent =
          host.quarantined ? nodes.report(node) : ReportRequest.getDefaultInstance();
      hidden |= unsent.getFaultyCount() + unsent.getUnlistedCount() > 0;
      host.disk.forEach((key, condition) -> {
        if (condition == Condition.SOUND && chunks.containsKey(key.whole())) {
          chunks.get(key.whole()).sound().put(node.name(), key.fragment());
        }
      });
    }
    leader.drained().removeIf(node -> !namespace.draining().contains(new NodeId(node)));
    return Optional.of(
        census.build(
            members,
            home.copies().getWanted(),
            leader.promise(),
            Set.copyOf(leader.drained()),
            hidden));
  }
}
