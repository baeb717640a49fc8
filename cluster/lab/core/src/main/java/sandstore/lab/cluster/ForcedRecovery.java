// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import sandstore.lab.cluster.hosts.FirstElection;
import sandstore.lab.cluster.hosts.ProgressWait;
import sandstore.lab.cluster.members.RecoveryPlan;
import sandstore.lab.cluster.members.RecoveryState;
import sandstore.lab.cluster.state.ClusterStateFile;
import sandstore.lab.cluster.state.NodeList;
import sandstore.lab.event.LocalEvents;
import sandstore.lab.health.LastResort;
import sandstore.lab.process.LabHome;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.proto.Event;
import sandstore.proto.Failure;
import sandstore.proto.InspectRequest;
import sandstore.proto.InspectResponse;
import sandstore.proto.RecoveryForced;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.StoreException;
import sandstore.wire.UnknownOutcome;
import sandstore.wire.chunk.StoragePolicy;
import sandstore.wire.error.ErrorText;
import sandstore.wire.file.DurableFiles;
import sandstore.wire.settings.NodeSettings;

/**
 * Replaces Raft's configuration after a majority is lost for good. One survivor becomes the only
 * voter, and the others join it. The order of the steps keeps a crash of the lab safe:
 *
 * <ol>
 *   <li>Garbage collection goes off, all nodes stop, and the survivors' metadata is copied.
 *   <li>The home records that the lost members never start as themselves again.
 *   <li>Only then does the source get its new configuration. So the old one cannot elect a second
 *       leader.
 * </ol>
 */
public record ForcedRecovery(
    Cluster cluster, LabHome home, ClusterStateFile stateFile, LocalEvents labEvents) {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** Prepares the recovery of a cluster that is up. */
  public ForcedRecovery(Cluster cluster) {
    this(
        cluster,
        cluster.recovery().home(),
        cluster.recovery().stateFile(),
        cluster.recovery().labEvents());
  }

  /**
   * Asks the running nodes for their logs. It changes nothing.
   *
   * @throws UsageException if the cluster needs no recovery, or has no survivor
   */
  public RecoveryPlan plan() {
    cluster.settle();
    ClusterView view = cluster.view();
    requireLostMajority(view);
    List<NodeId> survivors = view.nodeIds(NodeView::alive);
    List<NodeId> lost = cluster.nodes().stream().filter(node -> !survivors.contains(node)).toList();
    List<NodeId> quarantined =
        lost.stream()
            .filter(node ->
                (view.hasNode(node, NodeView::hasBadMetadata)
                        && Files.isDirectory(home.folder(node)))
                    || home.nodes().keptChunks(node).exist())
            .toList();
    var request =
        InspectRequest.newBuilder()
            .addAllSurvivors(survivors.stream().map(NodeId::name).toList())
            .addAllSurvivors(NodeId.names(view.nodeIds(ForcedRecovery::hasOnlyDamagedMetadata)))
            .build();
    SortedMap<NodeId, InspectResponse> logs = new TreeMap<>();
    for (NodeId node : survivors) {
      try {
        logs.put(node, cluster.calls().members(node, TIMEOUT).inspect(request));
      } catch (StatusRuntimeException e) {
        throw new DefiniteFailure(
            Failure.Code.UNREACHABLE, node + " did not report its log; nothing was changed", e);
      }
    }

    return RecoveryPlan.of(
        logs, lost, quarantined, view, cluster.events().snapshot().available().toList());
  }

  /** A folder that was refused as too old may lack chunks that the log lists on it. */
  private static boolean hasOnlyDamagedMetadata(NodeView node) {
    return !node.quarantines().isEmpty()
        && !node.isQuarantinedFor("peer")
        && !node.isQuarantinedFor("history");
  }

  private void requireLostMajority(ClusterView view) {
    for (NodeView node : view.nodes().values()) {
      if (node.process() == NodeView.Process.PAUSED
          || node.process() == NodeView.Process.STARTING) {
        throw new UsageException(
            node.id() + " is paused or starting, so it is not lost",
            "resume " + node.id() + ", or kill it");
      }
    }
    if (view.nodes().values().stream().allMatch(n -> n.wiped() || n.hasBadMetadata())) {
      throw new UsageException(
          "nothing can be recovered: no node has an intact log",
          LastResort.after("restore the home folder from a backup", "down", "reset", "up"));
    }
    if (view.running().isEmpty()) {
      throw new UsageException(
          "no node runs, so there is no log to recover from",
          "start each node that still has its data");
    }
    long running = view.nodeIds(n -> n.alive() && view.voters().contains(n.id())).size();
    if (running >= view.majority()) {
      throw new UsageException(
          "%s of %s voters run: the majority is not lost".formatted(running, view.voters().size()),
          "to see what is wrong, run \"why\"");
    }
  }

  /**
   * Carries the plan out, and returns the folder with the old metadata.
   *
   * @param report receives a sentence after each step
   * @throws UsageException if a fault could stop the survivors; nothing was changed
   * @throws UnknownOutcome if it ended halfway
   */
  public Path force(RecoveryPlan plan, Consumer<String> report) {
    requireNoFaults(plan.survivors());
    try {
      cluster
          .format()
          .require(StoragePolicy.SITES_AND_DEDUP_FORMAT); // older builds would collect the orphans
      cluster.recovery().keepOrphans(true);
      Path copy = stopAndCopy(plan);
      evict(plan);
      startSource(plan);
      report.accept(plan.source() + " leads as the only voter");
      for (NodeId node : plan.survivors()) {
        if (!node.equals(plan.source())) {
          cluster.membershipChanges().add(node, null, false, step -> {});
          report.accept(node + " has rejoined");
        }
      }
      return copy;
    } catch (IOException | InterruptedException | StoreException | UsageException e) {
      throw new UnknownOutcome(
          Failure.Code.INTERNAL,
          "the recovery may be half done ("
              + (e instanceof InterruptedException ? "cancelled" : ErrorText.of(e))
              + "). Start the survivors. If none becomes leader, run recover again; otherwise run start all",
          e);
    }
  }

  private void requireNoFaults(List<NodeId> survivors) {
    ClusterView view = cluster.view();
    boolean cut =
        survivors.stream().anyMatch(a -> survivors.stream().anyMatch(b -> !view.connected(a, b)));
    boolean badDisk =
        survivors.stream()
            .flatMap(node -> view.nodeFault(node).stream())
            .anyMatch(rule -> rule.getDiskFails() || rule.getDiskFull() || rule.getUnsafeFsync());
    if (cut || badDisk || !view.heldMessages().rules().isEmpty()) {
      throw new UsageException(
          "the survivors need working links and disks; nothing was changed", "heal first");
    }
  }

  private Path stopAndCopy(RecoveryPlan plan) throws IOException, InterruptedException {
    for (NodeId node : cluster.nodes()) {
      if (cluster.processes().hasProcess(node)) {
        cluster.processes().stop(node);
      }
    }
    Path copy = home.nodes().recoveryFolder().resolve("1");
    for (int n = 2; Files.exists(copy); n++) {
      copy = copy.resolveSibling(Integer.toString(n));
    }
    Files.createDirectory(copy);
    DurableFiles.forceName(copy);
    for (NodeId node : plan.survivors()) {
      copyTree(home.folder(node).resolve(RecoveryState.METADATA), copy.resolve(node.name()));
      Files.deleteIfExists(configurationFile(node)); // of a recovery that ended halfway
      DurableFiles.forceName(configurationFile(node));
    }
    return copy;
  }

  private static void copyTree(Path from, Path to) throws IOException {
    try (Stream<Path> tree = Files.walk(from)) {
      for (Path path : tree.toList()) {
        Path copy = Files.copy(path, to.resolve(from.relativize(path)));
        if (Files.isRegularFile(copy)) {
          DurableFiles.force(copy);
        }
        DurableFiles.forceName(copy);
      }
    }
  }

  private void evict(RecoveryPlan plan) throws IOException {
    for (NodeId node : plan.quarantined()) {
      home.nodes().keptChunks(node).setAside();
    }
    TreeMap<NodeId, NodeList.Member> members = new TreeMap<>(stateFile.nodeList().members());
    members.replaceAll((node, member) ->
        plan.lost().contains(node)
            ? member.asEvicted()
            : node.equals(plan.source())
                ? member.withVote(true)
                : member.withVote(false).joiningAs(NodeList.PendingRole.VOTER));
    stateFile.change(before -> new NodeList(members));
    for (NodeId node : plan.lost()) {
      home.nodes().retire(node, stateFile.nodeList().member(node).generation());
    }
  }

  private void startSource(RecoveryPlan plan) throws IOException, InterruptedException {
    LabHome.replace(configurationFile(plan.source()), plan.configuration().toByteArray());
    var forced =
        RecoveryForced.newBuilder()
            .setNode(plan.source().name())
            .setIndex(plan.log().getLastIndex());
    plan.lost().forEach(node -> forced.addLost(node.name()));
    labEvents.report(Event.newBuilder().setRecoveryForced(forced));
    cluster.processes().launch(plan.source());
    if (!ProgressWait.await(
        () -> cluster.awaitInClusterTime(FirstElection::settled, TIMEOUT),
        () -> ProgressWait.appliedEntries(cluster.view()),
        1)) {
      throw new DefiniteFailure(Failure.Code.TIMEOUT, plan.source() + " did not become leader");
    }
  }

  private Path configurationFile(NodeId node) {
    return home.folder(node).resolve(NodeSettings.FORCED_CONFIGURATION_FILE);
  }
}
