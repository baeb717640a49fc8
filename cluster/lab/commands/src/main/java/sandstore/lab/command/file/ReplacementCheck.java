// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.file;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import sandstore.lab.CommandContext;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.cluster.state.ClusterSpec;
import sandstore.lab.command.shared.RemoteFiles;
import sandstore.lab.command.shared.ReplicaStates;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.lab.view.SurvivalText;
import sandstore.proto.ChunkRef;
import sandstore.proto.ChunkState;
import sandstore.proto.Consistency;
import sandstore.proto.Manifest;
import sandstore.proto.ManifestRequest;
import sandstore.proto.StatRequest;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.chunk.ChunkRefs;
import sandstore.wire.chunk.FaultTolerance;
import sandstore.wire.chunk.PackedChunkList;
import sandstore.wire.chunk.PlacementName;
import sandstore.wire.chunk.Redundancy;
import sandstore.wire.chunk.ReplicaList;
import sandstore.wire.chunk.SafetyRule;
import sandstore.wire.chunk.StoragePolicy;

/**
 * Keeps {@code mv} and {@code cp} from replacing a file by one that is less safe. Both keep a file
 * as it is stored, so the policy of the new folder does not protect it.
 *
 * <p>It asks the nodes directly, so it waits for no leader, and adds nothing to the history.
 */
record ReplacementCheck(Cluster cluster, ClusterView view) {
  ReplacementCheck(CommandContext context) {
    this(context.cluster(), context.view());
  }

  /**
   * Judges the file that is about to be at another path.
   *
   * @param replaces whether a file at that path would go
   * @param force whether the user accepts a loss
   * @return a warning, if the file is stored less safely than its new folder asks
   * @throws UsageException if the path would be less safe than it must be
   */
  Optional<String> check(String from, String to, boolean replaces, boolean force) {
    Optional<NodeView> node =
        view.leader()
            .filter(NodeView::alive)
            .or(() ->
                view.running().stream().max(Comparator.comparingLong(NodeView::appliedIndex)));
    List<ChunkRef> source = node.map(n -> chunks(n.id(), from)).orElse(List.of());
    if (source.isEmpty() || from.equals(to)) {
      return Optional.empty(); // a folder, an empty file, or an error that the command reports
    }
    ClusterSpec spec = cluster.spec();
    SafetyRule rule =
        new SafetyRule(
            view.zones(),
            view.sites()::storesChunks,
            cluster.copies(),
            PlacementName.usesZones(spec.placement()));
    Redundancy asked = policy(node.get().id(), RemoteFiles.parent(to));
    List<ChunkRef> target = replaces ? chunks(node.get().id(), to) : List.of();
    FaultTolerance stored = rule.goal(source);
    if (!force && !target.isEmpty()) {
      FaultTolerance before = survives(target, rule);
      FaultTolerance now = survives(source, rule);
      if (!rule.allowsReplacement(before, now, stored, asked, spec.minReplicas())) {

        throw new UsageException(
            "the replacement is less safe: %s %s, but %s %s"
                .formatted(
                    Style.sanitize(to),
                    SurvivalText.tolerates(before, view),
                    Style.sanitize(from),
                    now.isAvailable()
                        ? SurvivalText.tolerates(now.and(stored), view)
                        : "cannot be read now"),
            "chunks " + RemoteFiles.typed(from) + " shows why; --force replaces the file anyway");
      }
    }
    return stored.covers(rule.goal(asked))
            || RemoteFiles.parent(from).equals(RemoteFiles.parent(to))
        ? Optional.empty()
        : Optional.of(
            "the file has less redundancy than its new folder requires (%s); to convert it: policy %s --convert"
                .formatted(
                    asked.describe(cluster.copies()), RemoteFiles.typed(RemoteFiles.parent(to))));
  }

  /** Counts only the replicas that healthy nodes confirm. */
  private FaultTolerance survives(List<ChunkRef> chunks, SafetyRule rule) {
    SetMultimap<ChunkKey, NodeId> sound = HashMultimap.create();
    for (NodeId node : view.nodeIds(n -> view.abilities(n.id()).countsAsCopy())) {
      List<ChunkRef> listed =
          chunks.stream().filter(chunk -> chunk.getReplicasList().contains(node.name())).toList();
      Map<ChunkKey, ChunkState> states =
          orElse(() -> ReplicaStates.on(cluster.calls(), node, listed), Map.of());
      for (ChunkRef chunk : listed) {
        ChunkState state = states.get(ChunkKey.of(chunk.getId()));
        if (state != null && ChunkRefs.isSound(chunk, state)) {
          sound.put(ChunkKey.of(chunk.getId()), node);
        }
      }
    }
    return chunks.stream()
        .map(chunk ->
            rule.survives(ReplicaList.of(chunk), sound.get(ChunkKey.of(chunk.getId()))::contains))
        .reduce(FaultTolerance.NOTHING_TO_LOSE, FaultTolerance::and);
  }

  /** The chunks of a file; none if there is no such file. */
  private List<ChunkRef> chunks(NodeId node, String path) {
    var request =
        ManifestRequest.newBuilder()
            .setPath(path)
            .setConsistency(Consistency.STALE)
            .setAllForms(true)
            .setKnowsShifts(true)
            .build();
    Manifest file =
        orElse(
            () -> cluster.calls().files(node).manifest(request).getManifest(),
            Manifest.getDefaultInstance());
    return PackedChunkList.plainOrPacked(
        file.getChunksList(),
        file.getPacked(),
        file.getInfo().getChunkSize(),
        file.getInfo().getLength());
  }

  private Redundancy policy(NodeId node, String folder) {
    var request =
        StatRequest.newBuilder().setPath(folder).setConsistency(Consistency.STALE).build();
    return orElse(
        () ->
            StoragePolicy.of(
                    cluster.calls().metadata(node, Duration.ofSeconds(5)).stat(request).getPolicy())
                .redundancy(),
        Redundancy.DEFAULT);
  }

  private static <T> T orElse(Supplier<T> call, T refusedOrSilent) {
    try {
      return call.get();
    } catch (StatusRuntimeException e) {
      return refusedOrSilent;
    }
  }
}
