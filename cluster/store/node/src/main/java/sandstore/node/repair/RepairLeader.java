// SPDX-License-Identifier: Apache-2.0
package sandstore.node.repair;

import com.google.common.collect.SetMultimap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import sandstore.node.journal.Journal;
import sandstore.node.metadata.Namespace;
import sandstore.node.metadata.PlacedChunk;
import sandstore.node.observe.EventReporter;
import sandstore.node.placement.ClusterCopies;
import sandstore.node.placement.PlacementCandidate;
import sandstore.node.placement.PlacementPolicy;
import sandstore.node.repair.NodeAvailability.NodeStatus;
import sandstore.proto.BeginResponse;
import sandstore.proto.ChunkId;
import sandstore.proto.Failure;
import sandstore.proto.Health;
import sandstore.proto.Holding;
import sandstore.proto.Member;
import sandstore.proto.RemovalRequest;
import sandstore.proto.RemovalResponse;
import sandstore.proto.RepairSettings;
import sandstore.proto.ReportRequest;
import sandstore.proto.ReportResponse;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.SiteMap;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.clock.NamedTimer;
import sandstore.wire.member.NodeAbilities;
import sandstore.wire.member.NodeCondition;

/**
 * All that a node does for repair while it leads: it collects reports, counts, repairs, follows
 * drains, and checks removals. Its thread, clocks and peers are passed in, so a test can run it in
 * memory. Call it only on that thread.
 */
final class RepairLeader {
  /** Copies 1 GiB in 8 s, and leaves most of the throughput of a usual disk to clients. */
  private static final long DEFAULT_BYTES_PER_SECOND = 128L << 20;

  private static final long DEFAULT_GRACE_MILLIS = 10_000;

  /** Within this time, a live node repeats its report or its question, if it has any. */
  private static final long ALL_REPORTED_NANOS = TimeUnit.SECONDS.toNanos(3);

  /**
   * What the leader reads again at each tick.
   *
   * @param nanoTime a monotonic clock
   */
  record Inputs(
      Supplier<List<Member>> members,
      ClusterCopies copies,
      Supplier<RepairSettings> settings,
      LongSupplier nanoTime) {}

  private final Inputs inputs;
  private final Journal journal;
  private final RepairPeers peers;
  private final PlacementPolicy placement;
  private final ReplicationRepair repair;
  private final ReplicationCount replicationCount;
  private final GracePeriodReporter gracePeriod;
  private final DrainProgress drainProgress;
  private final NodeAbsences absences = new NodeAbsences();
  private final Set<NodeId> reporters = new HashSet<>();
  private final Map<NodeId, Long> askedNanos = new HashMap<>();
  private OptionalLong leadsSinceNanos = OptionalLong.empty();

  /**
   * @param copyEnded called when a copy has ended, so that another can start
   */
  RepairLeader(
      Inputs inputs,
      RepairPeers peers,
      LeaderProposals proposals,
      PlacementPolicy placement,
      RepairOrder order,
      Executor thread,
      EventReporter reporter,
      Runnable copyEnded) {
    this.inputs = inputs;
    this.journal = proposals.journal();
    this.peers = peers;
    this.placement = placement;
    repair =
        new ReplicationRepair(
            peers, proposals, order, thread, inputs.nanoTime(), reporter, copyEnded);
    replicationCount =
        new ReplicationCount(reporter, proposals.clock(), inputs.nanoTime(), inputs.copies());
    gracePeriod = new GracePeriodReporter(reporter);
    drainProgress = new DrainProgress(reporter);
  }

  /**
   * Does one round of work. Returns whether there is more, so that the next one should come soon.
   */
  boolean tick() {
    long nowNanos = inputs.nanoTime().getAsLong();
    Journal.Reading reading = journal.readLocal();
    Namespace namespace = reading.namespace();
    NodeAvailability cluster = cluster(namespace);
    repair.reported().retainNodes(cluster.nodes().keySet());
    boolean allReported = hasAllReports(cluster, nowNanos);
    replicationCount.tick(
        reading, cluster, repair.reported(), repair.failed(), allReported, nowNanos);
    long leftNanos = absences.graceLeftNanos(nowNanos, graceNanos());
    gracePeriod.tick(namespace, cluster, leftNanos, nowNanos);
    FencingIndex.Point fence = repair.isIdle(namespace, cluster) ? null : LeaderTerm.fence(journal);
    if (fence != null) {
      long rate = inputs.settings().get().getBytesPerSecond();
      repair.tick(
          new ReplicationRepair.Round(
              namespace,
              cluster,
              this::cluster,
              fence,
              rate == 0 ? DEFAULT_BYTES_PER_SECOND : rate,
              nowNanos));
    }
    if (allReported) {
      drainProgress.tick(namespace, repair.reported(), cluster);
    }
    return fence != null || leftNanos > 0 || !allReported;
  }

  /**
   * A new leader knows no damaged replica, and a node that has just started may have lost any. A
   * node that the leader has not heard yet may be alive. The leader must promise nothing, and call
   * nothing lost, until the nodes have reported.
   */
  private boolean hasAllReports(NodeAvailability cluster, long nowNanos) {
    long leadsSince = leadsSinceNanos.orElse(nowNanos);
    leadsSinceNanos = OptionalLong.of(leadsSince);
    List<NodeId> unheard = withHealth(inputs.members().get(), Health.HEALTH_UNKNOWN);
    return cluster.nodes().keySet().stream()
        .filter(node ->
            unheard.contains(node)
                || (cluster.abilities(node).countsAsCopy() && !reporters.contains(node)))
        .allMatch(
            node -> nowNanos - askedNanos.getOrDefault(node, leadsSince) >= ALL_REPORTED_NANOS);
  }

  /** Forgets everything, because another node leads. */
  void clear() {
    repair.clear();
    absences.clear();
    replicationCount.clear();
    gracePeriod.clear();
    drainProgress.clear();
    reporters.clear();
    askedNanos.clear();
    leadsSinceNanos = OptionalLong.empty();
  }

  /** See {@link GracePeriodReporter#timer}. */
  @Nullable NamedTimer graceTimer() {
    return gracePeriod.timer();
  }

  private long graceNanos() {
    long millis = inputs.settings().get().getGraceMillis();
    return TimeUnit.MILLISECONDS.toNanos(millis == 0 ? DEFAULT_GRACE_MILLIS : millis);
  }

  private NodeAvailability cluster(Namespace namespace) {
    long nowNanos = inputs.nanoTime().getAsLong();
    List<Member> members = inputs.members().get();
    List<NodeId> all = members.stream().map(m -> new NodeId(m.getNode())).toList();
    absences.observe(all, withHealth(members, Health.ALIVE), nowNanos);
    SiteMap sites = peers.sites();
    SortedMap<NodeId, NodeStatus> nodes = new TreeMap<>();
    for (Member member : members) {
      NodeId node = new NodeId(member.getNode());
      NodeAbilities abilities =
          NodeAbilities.of(member, namespace.draining().contains(node), sites);
      if (absences.isAwaited(node, nowNanos, graceNanos())) {
        abilities = abilities.without(NodeCondition.UNREACHABLE).with(NodeCondition.AWAY);
      }
      nodes.put(
          node,
          new NodeStatus(
              node, member.getZone(), PlacementCandidate.assumedFreeBytes(member), abilities));
    }
    return new NodeAvailability(
        inputs.copies().wanted(), nodes, repair.avoid(nowNanos), placement, sites.groups());
  }

  private static List<NodeId> withHealth(List<Member> members, Health health) {
    return members.stream()
        .filter(member -> member.getHealth() == health)
        .map(member -> new NodeId(member.getNode()))
        .toList();
  }

  /** Keeps a node's report about its replicas. */
  ReportResponse accept(ReportRequest report) {
    NodeId node = new NodeId(report.getNode());
    ReportedReplicas reported = repair.reported();
    Namespace namespace = journal.readLocal().namespace();
    report
        .getReadableAgainList()
        .forEach(id -> reported.removeFaulty(ChunkKey.of(id).whole(), node));
    for (ChunkId id : report.getFaultyList()) {
      PlacedChunk chunk = namespace.chunk(id);
      if (id.getFragment() == 0 || (chunk != null && chunk.lists(node, ChunkKey.of(id)))) {
        reported.addFaulty(ChunkKey.of(id).whole(), node);
      }
    }
    report.getReadErrorsList().forEach(id -> reported.addReadError(ChunkKey.of(id).whole(), node));
    report.getUnlistedList().forEach(id -> reported.addUnlisted(ChunkKey.of(id), node));
    if (report.getOnlyAsks()) {
      reported.forgetReadErrors(node);
      reporters.remove(node);
      askedNanos.put(node, inputs.nanoTime().getAsLong());
    } else {
      reporters.add(node);
    }
    return ReportResponse.newBuilder().setAppliedIndex(journal.readLocal().appliedIndex()).build();
  }

  /** A copy of the replicas that were reported as damaged or missing, by whole chunk. */
  SetMultimap<ChunkKey, NodeId> faultyReplicas() {
    return repair.reported().faultyReplicas();
  }

  /** Refuses a drain that could never end, with INSUFFICIENT_REPLICAS. */
  void checkDrain(NodeId node) {
    Namespace namespace = journal.readLocal().namespace();
    NodeAvailability cluster = cluster(namespace);
    drainProgress.retain(
        namespace.draining()); // an earlier drain may have ended since the last tick
    long stuck = DrainProgress.withoutFreeNode(namespace, node, cluster);
    if (stuck > 0) {
      throw stuck(
          node, stuck, "that no other live node is free to take; add a node first: member add");
    }
    long bound =
        cluster.sites().isEmpty() ? 0 : DrainProgress.boundToSite(namespace, node, cluster);
    if (bound > 0) {
      throw stuck(
          node,
          bound,
          "that must stay in its site; add a node there first: member add --site "
              + cluster.zone(node));
    }
  }

  private static DefiniteFailure stuck(NodeId node, long fragments, String reason) {
    return new DefiniteFailure(
        Failure.Code.INSUFFICIENT_REPLICAS,
        "%s has %s %s %s"
            .formatted(node, fragments, fragments == 1 ? "fragment" : "fragments", reason));
  }

  /** Checks one page of the chunks of a node that is to be removed. */
  CompletableFuture<RemovalResponse> checkRemoval(RemovalRequest request) {
    Namespace namespace = journal.readLocal().namespace();
    return new NodeRemovalCheck(namespace, cluster(namespace))
        .audit(request, repair.reported(), peers);
  }

  /** For each member, what its removal would cost if the reports are complete. */
  List<Holding> holdings(Namespace namespace) {
    return new NodeRemovalCheck(namespace, cluster(namespace)).holdings(repair.reported());
  }

  /** Plans moves that balance the nodes, and returns their size. */
  BeginResponse rebalance(boolean byPlacement) {
    Namespace namespace = journal.readLocal().namespace();
    return repair.rebalance(
        namespace, cluster(namespace), byPlacement, inputs.nanoTime().getAsLong());
  }
}
