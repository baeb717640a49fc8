// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chaos.operator;

import com.google.common.collect.Collections2;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sandstore.lab.Lab;
import sandstore.lab.chaos.operator.OperatorStep.Kind;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.command.shared.RemoteFiles;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.lab.view.RepairState;
import sandstore.proto.ChunkId;
import sandstore.proto.ChunkRef;
import sandstore.proto.ChunkState;
import sandstore.proto.Result;
import sandstore.proto.StatChunksRequest;
import sandstore.proto.StatChunksResponse;
import sandstore.proto.VersionsRequest;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ChunkKey;

/**
 * Runs the operator model on the processes of a lab, by typing its lines. Repair never rests there,
 * so a census waits until two looks at the disks agree. The disk of a node that is down counts as
 * it was last seen.
 */
public final class LabTarget implements OperatorTarget {
  private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(20);
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(300);
  private static final int MAX_LOOKS = 40;
  private static final int REFUSED = 2;

  /** These wait 20 s for a leader, so the model leaves them out if none can come. */
  private static final Set<Kind> WITHOUT_LEADER =
      EnumSet.of(
          Kind.START,
          Kind.KILL,
          Kind.WIPE,
          Kind.RESTART,
          Kind.RECOVER,
          Kind.FREE_DISK,
          Kind.FILL_DISK);

  private final Lab lab;
  private final OperatorPlan plan;
  private final Path largeFile;
  private final Map<NodeId, Set<ChunkKey>> disks = new HashMap<>();

  /**
   * Starts the cluster of a plan. The lab must have none.
   *
   * @param folder gets the file that the plan stores
   * @throws DefiniteFailure if the cluster does not start
   */
  public LabTarget(Lab lab, OperatorPlan plan, Path folder) throws IOException {
    this.lab = lab;
    this.plan = plan;
    largeFile =
        Files.write(folder.resolve(OperatorPlan.LARGE_FILE), new byte[OperatorPlan.LARGE_BYTES]);
    plan.setUp().forEach(lab::runOrThrow);
  }

  @Override
  public Result apply(OperatorStep step) {
    if (step.kind() == Kind.WAIT) {
      return Result.DONE; // advance waits
    }
    if (!WITHOUT_LEADER.contains(step.kind())
        && lab.cluster().filter(cluster -> hasMajority(cluster.view())).isEmpty()) {
      return Result.REFUSED;
    }
    int done = 0;
    for (String line : step.lines()) {
      int status =
          lab.runToEnd(
                  line.replace(
                      OperatorPlan.LARGE_FILE,
                      RemoteFiles.typed(largeFile.toAbsolutePath().toString())),
                  reply -> {})
              .status();
      if (status != 0) {
        return status == REFUSED && done == 0 ? Result.REFUSED : Result.FAILED;
      }
      done++;
    }
    if (step.kind() == Kind.CORRUPT) {
      disks.remove(new NodeId(step.target())); // if it is down, its disk is not as it was last seen
    }
    return Result.DONE;
  }

  private static boolean hasMajority(ClusterView view) {
    return view.nodeIds(node -> node.alive() && view.voters().contains(node.id())).size()
        >= view.majority();
  }

  @Override
  public void advance(boolean toTheEnd) throws InterruptedException {
    Optional<Cluster> cluster = lab.cluster().filter(up -> hasMajority(up.view()));
    if (toTheEnd && cluster.isPresent()) {
      // Repair may be unable to finish. The census that follows judges what it has reached.
      var unused =
          lab.runToEnd(
              "wait underReplicated == 0 within " + 3 * OperatorPlan.GRACE_MILLIS + "ms",
              reply -> {});
    }
  }

  @Override
  public Optional<ReplicaCensus> census() throws InterruptedException {
    Optional<Cluster> cluster = lab.cluster().filter(up -> hasMajority(up.view()));
    // A quarantined node reports neither damaged nor unlisted replicas.
    if (cluster.isEmpty()
        || !cluster
            .get()
            .view()
            .nodeIds(node -> node.process() == NodeView.Process.QUARANTINED)
            .isEmpty()
        || !cluster.get().awaitInClusterTime(view -> view.leader().isPresent(), LEADER_TIMEOUT)) {
      return Optional.empty();
    }
    Optional<ReplicaCensus> before = Optional.empty();
    for (int look = 0; look < MAX_LOOKS; look++) {
      Optional<ReplicaCensus> now = look(cluster.get());
      if (now.isPresent()
          && now.equals(before)
          && cluster.get().view().repairState().underWay().stream()
              .allMatch(work -> work.is(RepairState.WorkKind.DRAIN))) {
        return now;
      }
      before = now;
      TimeUnit.NANOSECONDS.sleep(BETWEEN_LOOKS.toNanos());
    }
    return Optional.empty();
  }

  private Optional<ReplicaCensus> look(Cluster cluster) {
    ClusterView view = cluster.view();
    Optional<NodeId> leader = view.leader().map(NodeView::id);
    if (leader.isEmpty()) {
      return Optional.empty();
    }
    ReplicaCensus.Builder census = new ReplicaCensus.Builder();
    SortedMap<String, ReplicaCensus.Member> members = new TreeMap<>();
    boolean hiddenDamage = false;
    try {
      for (String path : plan.paths()) {
        cluster
            .calls()
            .metadata(leader.get(), LEADER_TIMEOUT)
            .versions(VersionsRequest.newBuilder().setPath(path).build())
            .getFilesList()
            .forEach(history ->
                census.add(
                    history,
                    request ->
                        cluster.calls().files(leader.get()).manifest(request).getManifest()));
      }
      for (NodeId node : cluster.nodes()) {
        boolean alive = view.hasNode(node, NodeView::alive);
        members.put(
            node.name(),
            new ReplicaCensus.Member(
                cluster.zoneOf(node), alive, view.abilities(node).keepsChunks()));
        if (alive || cluster.isWiped(node)) {
          disks.put(node, alive ? soundOn(cluster, node, census.chunks()) : Set.of());
        }
        Set<ChunkKey> disk = disks.getOrDefault(node, Set.of());
        for (ReplicaCensus.Chunk chunk : census.chunks()) {
          keys(chunk.ref())
              .filter(disk::contains)
              .forEach(key -> chunk.sound().put(node.name(), key.fragment()));
          // This look may have found the damage, and then the leader learns of it only later.
          hiddenDamage |=
              alive
                  && chunk.ref().getReplicasList().contains(node.name())
                  && !chunk.listed().containsKey(node.name());
        }
      }
    } catch (StatusRuntimeException changedMeanwhile) {
      return Optional.empty();
    }
    return Optional.of(
        census.build(
            members,
            cluster.copies(),
            view.repairState().health().tolerance(),
            Set.copyOf(Collections2.transform(view.repairState().drained(), NodeId::name)),
            hiddenDamage));
  }

  /** The keys of all copies or fragments that a chunk can have. */
  private static Stream<ChunkKey> keys(ChunkRef chunk) {
    ChunkKey whole = ChunkKey.of(chunk.getId());
    return chunk.getData() > 1
        ? IntStream.rangeClosed(1, chunk.getReplicasCount()).mapToObj(whole::withFragment)
        : Stream.of(whole);
  }

  private static Set<ChunkKey> soundOn(
      Cluster cluster, NodeId node, Collection<ReplicaCensus.Chunk> chunks) {
    var ask =
        StatChunksRequest.newBuilder()
            .addAllIds(
                chunks.stream()
                    .flatMap(chunk -> keys(chunk.ref()))
                    .map(ChunkKey::toProto)
                    .toList());
    var read =
        StatChunksRequest.newBuilder()
            .setVerify(true)
            .addAllIds(stored(cluster.calls().chunks(node).stat(ask.build())));
    return stored(cluster.calls().chunks(node).stat(read.build())).stream()
        .map(ChunkKey::of)
        .collect(Collectors.toSet());
  }

  private static List<ChunkId> stored(StatChunksResponse answer) {
    return answer.getStatesList().stream()
        .filter(state -> state.getCondition() == ChunkState.Condition.STORED)
        .map(ChunkState::getId)
        .toList();
  }
}
