package sandstore.node.repair;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import sandstore.node.metadata.Namespace;
import sandstore.node.metadata.PlacedChunk;
import sandstore.node.observe.EventReporter;
import sandstore.proto.BeginResponse;
import sandstore.proto.Event;
import sandstore.proto.RepairProgress;
import sandstore.proto.Work;
import sandstore.wire.NodeId;
import sandstore.wire.StoreException;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.error.Failures;
import sandstore.wire.transport.TokenBucket;

/**
 * The leader's part of repair: finds chunks that need it, plans, and sends commands to the nodes. A
 * new leader needs no state from the old one, because the namespace and the reports of the nodes
 * show the same work again. Runs on the repair thread.
 */
final class ReplicationRepair {
  private static final int COPIES_PER_NODE = 4;
  private static final int COPIES = 16;
  private static final long AVOID_NANOS = TimeUnit.SECONDS.toNanos(3);
  private static final long SURVEY_EVERY_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Surveys use at most this part of the time: one in 20. */
  private static final long SURVEY_SHARE = 20;

  /**
   * What the leader knows when it repairs.
   *
   * @param later describes the nodes again, for a step that has waited for answers
   */
  record Round(
      Namespace namespace,
      NodeAvailability cluster,
      Function<Namespace, NodeAvailability> later,
      FencingIndex.Point fence,
      long bytesPerSecond,
      long nowNanos) {}

  private final EventReporter reporter;
  private final Runnable copyEnded;
  private final RepairPeers peers;
  private final LongSupplier nanoTime;
  private final LinkCredit links = new LinkCredit();
  private final RunningCopies copies;
  private final ExcessReplicas excessReplicas;

  private final ReportedReplicas reported = new ReportedReplicas();
  private final RepairQueue queue;
  private final FailedCopies failed = new FailedCopies();
  private final Deque<RebalancePlan.Move> moves = new ArrayDeque<>();
  private final Map<PlacedChunk, NodeId> removable = new LinkedHashMap<>();
  private final Map<NodeId, Long> avoidUntil = new HashMap<>();
  private final Set<ChunkKey> lost = new HashSet<>();

  /** Chunks that a batch has skipped. Their next copy has its own call. */
  private final Set<ChunkKey> skipped = new HashSet<>();

  private final TokenBucket bucket = new TokenBucket(0);
  private final TaskProgress repair = new TaskProgress("repair", this::reportProgress);
  private final TaskProgress rebalance = new TaskProgress("rebalance", this::reportProgress);

  private BeginResponse planned = BeginResponse.getDefaultInstance();
  private Object surveyedNodes = List.of();
  private long surveyedNanos;
  private long surveyNanos;

  /** Chunks that the last survey found and that wait for a node in {@link #avoid}. */
  private long waiting;

  private long waitingBytes;

  /**
   * @param copyEnded called when a copy has ended, so that another can start
   */
  ReplicationRepair(
      RepairPeers peers,
      LeaderProposals proposals,
      RepairOrder order,
      Executor thread,
      LongSupplier nanoTime,
      EventReporter reporter,
      Runnable copyEnded) {
    this.reporter = reporter;
    this.copyEnded = copyEnded;
    this.queue = new RepairQueue(order);
    this.peers = peers;
    this.nanoTime = nanoTime;
    this.copies = new RunningCopies(peers, proposals, thread, reporter);
    this.excessReplicas = new ExcessReplicas(peers, proposals, thread);
  }

  ReportedReplicas reported() {
    return reported;
  }

  FailedCopies failed() {
    return failed;
  }

  /** Nodes that recently failed to store a copy. They get no new ones for a few seconds. */
  Set<NodeId> avoid(long nowNanos) {
    avoidUntil.values().removeIf(until -> nowNanos - until >= 0);
    return Set.copyOf(avoidUntil.keySet());
  }

  /** Forgets everything, because another node leads. */
  void clear() {
    reported.clear();
    queue.clear();
    failed.clear();
    moves.clear();
    removable.clear();
    lost.clear();
    skipped.clear();

    repair.abandon();
    rebalance.abandon();
    waiting = 0;
    waitingBytes = 0;
    surveyedNodes = List.of();
  }

  void tick(Round now) {
    survey(now);
    try {
      startCopies(now);
    } finally {
      copies.batches().send();
    }
    excessReplicas.drop(now, reported, removable, copies);
    removable.clear();

    updateProgress(now.nowNanos());
  }

  /** Whether there is nothing to do, and nothing running. */
  boolean isIdle(Namespace namespace, NodeAvailability cluster) {
    return queue.size() == 0
        && failed.size() == 0
        && moves.isEmpty()
        && copies.size() == 0
        && reported.isEmpty()
        && namespace.draining().isEmpty()
        && ChunkSurvey.needingRepair(namespace, cluster) == 0
        && !repair.isRunning()
        && !rebalance.isRunning();
  }

  /** Fills the queue, after a change of the nodes, or when the queue is empty. */
  private void survey(Round now) {
    Object nodes =
        now.cluster().nodes().values().stream().map(s -> List.of(s.node(), s.abilities())).toList();
    boolean due =
        now.nowNanos() - surveyedNanos >= Math.max(SURVEY_EVERY_NANOS, SURVEY_SHARE * surveyNanos);
    if (nodes.equals(surveyedNodes) && !(queue.size() == 0 && due)) {
      return;
    }
    surveyedNodes = nodes;
    surveyedNanos = now.nowNanos();
    waiting = 0;
    waitingBytes = 0;
    if (ChunkSurvey.needingRepair(now.namespace(), now.cluster()) > 0) {
      ChunkSurvey.addAll(queue, now.namespace(), reported, now.cluster());
    } else {
      ChunkSurvey.addFaulty(queue, now.namespace(), reported, now.cluster());
    }
    surveyNanos = nanoTime.getAsLong() - now.nowNanos();
  }

  private void startCopies(Round now) {
    List<PlacedChunk> postponed = new ArrayList<>();
    Deque<PlacedChunk> onLinks = new ArrayDeque<>();
    boolean rateReached = false;
    boolean manyChunks = queue.size() + copies.batches().size() >= peers.minChunksForBatches();
    while (!rateReached
        && copies.singles() < COPIES
        && postponed.size() + onLinks.size() < COPIES) {
      PlacedChunk next = queue.poll();
      if (next == null) {
        break;
      }
      PlacedChunk chunk = now.namespace().chunk(next.name().toProto());
      ChunkKey key = next.name().toKey();
      if (chunk == null || copies.contains(key) || failed.contains(key)) {
        continue;
      }
      RepairAction action = planner(chunk, now).plan();
      if (action instanceof RepairAction.Copy copy) {
        boolean batched = manyChunks && FetchBatches.accepts(chunk, copy) && !skipped.contains(key);
        boolean hasRoom = batched ? copies.batches().hasRoom() : hasRoom(copy);
        if (hasRoom && !hasBandwidth(chunk, copy, now)) {
          onLinks.push(chunk);
          continue;
        }
        rateReached = hasRoom && !takeTokens(chunk, now);
        if (!hasRoom || rateReached) {
          postponed.add(chunk);
        } else {
          repair.begin(now.nowNanos());
          copy(chunk, copy, now, repair, batched);
        }
      } else {
        note(chunk, action, now.cluster());
      }
    }
    postponed.forEach(chunk -> queue.add(chunk, planner(chunk, now).margin()));
    onLinks.forEach(chunk -> queue.addFirst(chunk, planner(chunk, now).margin()));
    if (queue.size() == 0 && !rateReached) {
      retry(failed.due(false, now.nowNanos()), now);
      startMoves(now);
      if (moves.isEmpty()) {
        retry(failed.due(true, now.nowNanos()), now);
      }
    }
  }

  /** Tries failed copies again, on other nodes if there are any. */
  private void retry(List<ChunkKey> due, Round now) {
    int postponed = 0;
    for (ChunkKey key : due) {
      if (copies.singles() >= COPIES || postponed >= COPIES) {
        return;
      }
      if (copies.contains(key)) {
        continue;
      }
      PlacedChunk chunk = now.namespace().chunk(key.toProto());
      if (chunk == null) {
        failed.remove(key);
        continue;
      }
      RepairAction action = planner(chunk, now).planRetry(failed.targets(key));
      if (action instanceof RepairAction.Copy copy) {
        if (hasRoom(copy) && hasBandwidth(chunk, copy, now) && takeTokens(chunk, now)) {
          copy(chunk, copy, now, repair, false);
        } else {
          postponed++;
        }
      } else if (!waitsForAvoidedNode(action, now.cluster())) {
        failed.remove(key); // the next survey finds it, if it still needs repair
      }
    }
  }

  private static boolean waitsForAvoidedNode(RepairAction action, NodeAvailability cluster) {
    return !cluster.avoid().isEmpty() && action instanceof RepairAction.Wait;
  }

  private RepairPlanner planner(PlacedChunk chunk, Round now) {
    return new RepairPlanner(chunk, reported.of(chunk.name().toKey()), now.cluster());
  }

  /** The nearest come first. */
  private List<NodeId> sources(RepairAction.Copy copy, Round now) {
    return copy.from().stream()
        .sorted(
            peers
                .sites()
                .nearestTo(copy.to())
                .thenComparing(now.cluster()::isLeaving)
                .thenComparingInt(copies::load))
        .toList();
  }

  private boolean hasBandwidth(PlacedChunk chunk, RepairAction.Copy copy, Round now) {
    return links.take(
        peers.sites(),
        sources(copy, now).stream().limit(chunk.redundancy().needed()).toList(),
        copy.to(),
        chunk.bytesOnNode(),
        now.nowNanos());
  }

  private boolean takeTokens(PlacedChunk chunk, Round now) {
    return bucket.take(chunk.length(), now.bytesPerSecond(), now.nowNanos());
  }

  private void note(PlacedChunk chunk, RepairAction action, NodeAvailability cluster) {
    if (action instanceof RepairAction.RemoveReplica thin) {
      removable.put(chunk, thin.drop());
    } else if (waitsForAvoidedNode(action, cluster)) {
      waiting++;
      waitingBytes += chunk.bytesOnNode();
    } else if (action instanceof RepairAction.Lost
        && reported.readErrors(chunk.name().toKey()).isEmpty()
        && lost.add(chunk.name().toKey())) {
      Event.Builder event = Event.newBuilder();
      event
          .getChunkLostBuilder()
          .setId(chunk.name().toProto())
          .setCoded(chunk.redundancy().isCoded())
          .addAllNodes(chunk.nodes().stream().map(NodeId::name).toList());
      reporter.report(event);
    }
  }

  /** Whether the target and one of the sources take part in few enough copies. */
  private boolean hasRoom(RepairAction.Copy copy) {
    return copies.load(copy.to()) < COPIES_PER_NODE
        && copy.from().stream().anyMatch(n -> copies.load(n) < COPIES_PER_NODE);
  }

  private void copy(
      PlacedChunk chunk,
      RepairAction.Copy copy,
      Round now,
      TaskProgress progress,
      boolean batched) {
    ChunkKey key = chunk.name().toKey();
    if (!skipped.remove(key) && progress == repair && !failed.contains(key)) {
      Event.Builder event = Event.newBuilder();
      event
          .getRepairQueuedBuilder()
          .setId(chunk.name().toKey().withFragment(copy.fragment()).toProto())
          .setReason(copy.reason().toBuilder().clearChoices())
          .setCopies(planner(chunk, now).readable())
          .setWanted(now.cluster().wanted(chunk.redundancy()));
      reporter.report(event);
    }

    var unused =
        copies
            .begin(chunk, copy, sources(copy, now), now.fence(), batched)
            .whenComplete((done, problem) -> {
              if (batched
                  && problem != null
                  && problem.getCause() instanceof CancellationException) {
                skipped.add(key);
                queue.addFirst(chunk, planner(chunk, now).margin());
              } else {
                ended(chunk, copy, problem, progress);
              }
              if (!batched || copies.batches().hasRoom()) {
                copyEnded.run();
              }
            });
  }

  private void ended(
      PlacedChunk chunk,
      RepairAction.Copy copy,
      @Nullable Throwable problem,
      TaskProgress progress) {
    NodeId to = copy.to();
    ChunkKey key = chunk.name().toKey();
    if (problem == null) {
      if (failed.contains(key)) {
        failed.remove(key);
        progress.begin(nanoTime.getAsLong()); // the task may have ended without this chunk
      }
      progress.done(chunk.bytesOnNode());
      reported.remove(key, to);
      if (copy.fragment() != 0) {
        reported.remove(key.withFragment(copy.fragment()), to);
        copy.drop().forEach(node -> reported.remove(key, node));
      }
      lost.remove(key);
    } else {
      Throwable cause =
          problem instanceof CompletionException
              ? Objects.requireNonNullElse(problem.getCause(), problem)
              : problem;
      StoreException failure = Failures.fromStatus(cause, true);
      progress.failed(to + ": " + cause.getMessage());
      if (progress == repair) {
        failed.add(key, to, failure, nanoTime.getAsLong());
      }
      if (FailedCopies.isFaultOfTarget(failure)) {
        avoidUntil.put(to, nanoTime.getAsLong() + AVOID_NANOS);
      }
    }
  }

  /** Starts planned moves. Called when no chunk needs repair. */
  private void startMoves(Round now) {
    for (int tried = 0; tried < COPIES && copies.singles() < COPIES && !moves.isEmpty(); tried++) {
      RebalancePlan.Move move = moves.element();
      PlacedChunk chunk = now.namespace().chunk(move.chunk().name().toProto());
      if (chunk == null
          || !chunk.replicas().equals(move.chunk().replicas())
          || copies.contains(chunk.name().toKey())
          || !now.cluster().serves(move.from())
          || !now.cluster().abilities(move.to()).acceptsChunks()
          || !RebalancePlan.isSafe(
              move, reported.of(chunk.name().toKey()).faulty(), now.cluster())) {
        moves.remove(); // the cluster has changed since the plan
        continue;
      }
      RepairAction.Copy copy =
          new RepairAction.Copy(
              List.of(move.from()),
              move.to(),
              List.of(move.from()),
              chunk.keyOn(move.from()).fragment(),
              move.reason());
      if (!hasRoom(copy) || !hasBandwidth(chunk, copy, now) || !takeTokens(chunk, now)) {
        return;
      }
      moves.remove();
      copy(chunk, copy, now, rebalance, false);
    }
  }

  /**
   * Plans moves that balance the nodes. They start when no chunk needs repair. While an earlier
   * plan runs, it returns that plan.
   */
  BeginResponse rebalance(
      Namespace namespace, NodeAvailability cluster, boolean byPlacement, long nowNanos) {
    if (!rebalance.isRunning()) {
      RebalancePlan plan =
          byPlacement
              ? RebalancePlan.byPlacement(namespace, cluster)
              : RebalancePlan.of(namespace, cluster);
      planned = plan.summary();
      moves.addAll(plan.moves());
    }
    if (!moves.isEmpty()) {
      rebalance.begin(nowNanos);
    }
    return planned;
  }

  /** A task ends without the chunks that keep failing. They stay in its total. */
  private void updateProgress(long nowNanos) {
    long firstAttempts = copies.count(key -> !failed.contains(key));
    boolean noCopies = firstAttempts == 0;
    long movesBytes = moves.stream().mapToLong(m -> m.chunk().bytesOnNode()).sum();
    rebalance.update(moves.size(), movesBytes, moves.isEmpty() && noCopies, nowNanos);
    boolean isRepairing = !rebalance.isRunning(); // running copies belong to one of the two tasks
    long left = queue.size() + waiting + failed.size();
    repair.update(
        left + (isRepairing ? firstAttempts : 0),
        queue.bytes() + waitingBytes + (isRepairing ? copies.bytes() : 0),
        left == failed.repeated() && noCopies,
        nowNanos);
  }

  private void reportProgress(Work work) {
    reporter.report(
        Event.newBuilder().setRepairProgress(RepairProgress.newBuilder().setWork(work)));
  }
}
