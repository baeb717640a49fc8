package sandstore.node;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.node.journal.Journal;
import sandstore.node.membership.Membership;
import sandstore.node.membership.OwnState;
import sandstore.node.metadata.MemberTable;
import sandstore.proto.HeartbeatRequest;
import sandstore.proto.NodeState;
import sandstore.proto.Operation;
import sandstore.proto.Registration;
import sandstore.wire.NodeId;
import sandstore.wire.clock.ClockScheduler;
import sandstore.wire.clock.ClusterClock;
import sandstore.wire.clock.RealTime;
import sandstore.wire.transport.PeriodicTask;

/**
 * Lets the leader record in the log what each node has stored: the committed entries that it has
 * acknowledged, and the version of its term and vote, with the process that has them. When a node
 * comes back, the others compare its disk with this record, and so detect lost metadata. The leader
 * writes at most one entry for all nodes every two seconds, and none while nothing changes.
 */
final class ReplicaRegistration implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaRegistration.class);
  private static final long EVERY_MILLIS = 2_000;

  private final NodeId self;
  private final Journal journal;
  private final Membership membership;
  private final OwnState ownHeartbeat;
  private final ClockScheduler thread;
  private volatile RegisteredReplicas registeredReplicas = RegisteredReplicas.NOTHING;

  // used only on the thread
  private final Map<NodeId, Observation> observations = new HashMap<>();
  private CompletableFuture<?> proposal = CompletableFuture.completedFuture(null);

  /** The last heartbeat of a node, and the index that it had acknowledged to this leader. */
  private record Observation(HeartbeatRequest heartbeat, long acknowledged) {}

  ReplicaRegistration(NodeId self, NodeMetadata metadata, ClusterClock clock) {
    this.thread = clock.newScheduler("registrar");
    this.self = self;
    this.journal = metadata.journal();
    this.membership = metadata.membership();
    this.ownHeartbeat = metadata.heartbeat();
  }

  void start() {
    var unused =
        PeriodicTask.withFixedDelay(
            thread, this::register, EVERY_MILLIS, EVERY_MILLIS, TimeUnit.MILLISECONDS);
  }

  @RealTime("log entries carry the time of day")
  private void register() {
    try {
      if (!journal.leads()) {
        observations.clear();
      } else if (proposal.isDone()) {
        List<Registration> registrations = registrations();
        if (!registrations.isEmpty()) {
          Operation.Builder operation =
              Operation.newBuilder().setAtMillis(System.currentTimeMillis());
          operation.getRegisterNodeBuilder().addAllRegistrations(registrations);
          proposal = journal.propose(operation.build()).handle(this::ended);
        }
      }
    } catch (RuntimeException e) {
      LOG.warn("registration failed", e);
    }
  }

  private @Nullable Object ended(Journal.@Nullable Outcome outcome, @Nullable Throwable failure) {
    if (outcome != null) {
      registeredReplicas = registeredReplicas.at(outcome.index());
    } else {
      LOG.info("registration failed, and is tried again: {}", String.valueOf(failure));
    }
    return null;
  }

  /** Registrations of all nodes if any of them has changed; otherwise empty. */
  private List<Registration> registrations() {
    NodeState.Builder state = NodeState.newBuilder();
    journal.describe(state);
    MemberTable members = journal.readLocal().namespace().members();
    RegisteredReplicas covered = registeredReplicas;
    boolean changed = covered.isBehind(state.getCommitIndex());
    List<Registration> registrations = new ArrayList<>();
    for (NodeId node : membership.nodes()) {
      HeartbeatRequest heartbeat = node.equals(self) ? ownHeartbeat.get() : membership.lastOf(node);
      if (heartbeat == null
          || !heartbeat.hasClaim()
          || members.rejectionReason(node, heartbeat.getClaim()) != null
          || heartbeat.getClaim().getGeneration() < members.generation(node)) {
        continue;
      }
      long durable = durableIndex(node, heartbeat, state);
      registrations.add(
          Registration.newBuilder()
              .setNode(node.name())
              .setZone(membership.zoneOf(node))
              .setClaim(heartbeat.getClaim())
              .setDurableIndex(durable)
              .setMetaVersion(heartbeat.getMetaVersion())
              .build());
      changed |=
          members
              .of(node)
              .filter(member -> member.getProcess() == heartbeat.getClaim().getProcess())
              .filter(member -> !covered.isOutdated(member.getDurableIndex(), durable))
              .isEmpty();
    }
    return changed ? registrations : List.of();
  }

  /**
   * The index up to which the current process of a node has stored the log. It is the index that
   * the node had acknowledged at the last observation, if the same process has sent a heartbeat
   * since. Otherwise it is 0: the process may have ended, and the entries may belong to the next
   * one.
   */
  private long durableIndex(NodeId node, HeartbeatRequest heartbeat, NodeState.Builder leader) {
    if (node.equals(self)) {
      // Other nodes can be the majority, so committed entries need not be on the leader's disk yet.
      return Math.min(leader.getCommitIndex(), leader.getLastIndex());
    }
    Observation now = new Observation(heartbeat, acknowledged(node, leader));
    Observation before = observations.put(node, now);
    boolean sameProcess =
        before != null
            && isNewer(heartbeat, before.heartbeat())
            && before.heartbeat().getClaim().getProcess() == heartbeat.getClaim().getProcess();
    return sameProcess ? before.acknowledged() : 0;
  }

  /** Each heartbeat that arrives is a new object, even if its content is the same. */
  @SuppressWarnings("ReferenceEquality")
  private static boolean isNewer(HeartbeatRequest now, HeartbeatRequest before) {
    return now != before;
  }

  private static long acknowledged(NodeId node, NodeState.Builder leader) {
    return leader.getReplicatorsList().stream()
        .filter(r -> r.getPeer().equals(node.name()))
        .mapToLong(r -> Math.min(r.getMatch(), leader.getCommitIndex()))
        .max()
        .orElse(0);
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
