// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine;

import com.google.common.collect.Maps;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sandstore.lab.Job;
import sandstore.lab.Jobs;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.event.LabEvent;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.syntax.CommandLineParser;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.LogTerms;
import sandstore.lab.view.NodeView;
import sandstore.lab.view.SafetySetting;
import sandstore.proto.Event;
import sandstore.proto.FileInfo;
import sandstore.proto.Role;
import sandstore.wire.NodeId;
import sandstore.wire.StoreException;

/**
 * Brings a running cluster back to a {@link Checkpoint}, with the commands that a learner could
 * type.
 */
record ClusterRewind(Cluster cluster, LessonFolder folder) {
  private static final Duration TIMEOUT = Duration.ofSeconds(15);
  private static final Duration ROUND = Duration.ofMillis(1500);
  private static final int ROUNDS = 12;

  /**
   * Restores the newest of these checkpoints whose files are intact, and returns it.
   *
   * @throws TrialException if none can be restored; the cluster is then in no defined state
   */
  Checkpoint toOneOf(List<Checkpoint> newestFirst) throws TrialException, InterruptedException {
    List<Checkpoint> fitting =
        newestFirst.stream().filter(checkpoint -> checkpoint.fits(cluster)).toList();
    if (fitting.isEmpty() || hasLastingDamage()) {
      throw new TrialException("the members have changed, or a node has lost data");
    }
    try {
      removeFaults();
      SortedMap<String, FileInfo> files =
          Checkpoint.listFiles(cluster)
              .orElseThrow(() -> new TrialException("the files cannot be listed"));
      Set<String> damaged =
          events().filter(Event::hasBytesFlipped).map(Event::getPath).collect(Collectors.toSet());
      Checkpoint chosen =
          fitting.stream()
              .filter(
                  checkpoint ->
                      checkpoint.isPartOf(Maps.filterKeys(files, path -> !damaged.contains(path))))
              .filter(checkpoint -> !mayHaveMovedChunks(checkpoint))
              .findFirst()
              .orElseThrow(() -> new TrialException("the lesson's files have changed"));
      restoreFiles(chosen, files);
      restoreNodes(chosen);
      return chosen;
    } catch (StoreException | UsageException e) {
      throw new TrialException(String.valueOf(e.getMessage()));
    }
  }

  private Stream<Event> events() {
    return cluster.events().snapshot().available().map(LabEvent::event);
  }

  /** No command moves a repaired chunk back, and a task may need it on its first node. */
  private boolean mayHaveMovedChunks(Checkpoint checkpoint) {
    return chunks(checkpoint.view()) > 0
        && cluster.spec().nodes() > cluster.spec().replicas()
        && cluster
            .events()
            .snapshot()
            .available()
            .anyMatch(at -> at.order() > checkpoint.view().order() && at.event().hasRepairDone());
  }

  private boolean hasLastingDamage() {
    boolean unforced = SafetySetting.off(cluster.view()).contains(SafetySetting.FSYNC);
    return events()
        .anyMatch(
            event ->
                event.hasNodeWiped()
                    || event.hasRecoveryForced()
                    || event.hasQuarantined()
                    || (event.hasBytesFlipped() && event.getPath().isEmpty())
                    || (event.hasPowerLost() && unforced));
  }

  private void removeFaults() throws TrialException, InterruptedException {
    Jobs jobs = folder.lab().jobs();
    jobs.cancelAll();
    folder.clock().resume();
    for (Job job : jobs.list()) {
      if (job.await(TIMEOUT).isEmpty()) {
        throw new TrialException("a job does not end");
      }
    }
    run("users stop");
    run("resume", cluster.view().nodeIds(node -> node.process() == NodeView.Process.PAUSED));
    // A node refuses chunks after a failed fsync, until it starts again.
    run(
        "kill",
        cluster
            .view()
            .nodeIds(
                node ->
                    node.alive()
                        && events()
                            .anyMatch(
                                event ->
                                    event.hasDiskFailed()
                                        && event.getNode().equals(node.id().name())
                                        && event.getIncarnation() == node.incarnation())));
    run("heal");
    run("start", cluster.view().nodeIds(node -> !node.alive()));
    awaitAgreement();
    // A write whose chunks were collected stays unknown, but it can no longer happen.
    var unused = folder.run("settle --timeout 2s", reply -> {});
  }

  private void restoreFiles(Checkpoint checkpoint, SortedMap<String, FileInfo> files)
      throws TrialException, InterruptedException {
    for (String path : files.keySet()) {
      String parent = path.substring(0, path.lastIndexOf('/'));
      if (!checkpoint.files().containsKey(path)
          && (parent.isEmpty() || checkpoint.files().containsKey(parent))) {
        run("rm -r " + CommandLineParser.quoted(path));
      }
    }
    for (NodeId node : cluster.view().repairState().draining()) {
      if (!checkpoint.view().repairState().draining().contains(node)) {
        run("drain " + node + " --off");
      }
    }
    cluster.faults().setRepairSettings(checkpoint.repair());
    Predicate<ClusterView> tidy = view -> chunks(view) <= chunks(checkpoint.view());
    if (!cluster.await(tidy, ROUND)) {
      run("gc now --older 1ms");
      // Repair may have added copies that the checkpoint lacked, so a timeout is no failure.
      var unused = cluster.await(tidy, ROUND);
    }
  }

  private static long chunks(ClusterView view) {
    return view.nodes().values().stream().mapToLong(NodeView::chunks).sum();
  }

  private void restoreNodes(Checkpoint checkpoint) throws TrialException, InterruptedException {
    ClusterView wanted = checkpoint.view();
    NodeId leader = wanted.leader().orElseThrow().id();
    if (!cluster.view().hasNode(leader, NodeView::leads)) {
      if (cluster.spec().isRaft()) {
        run("transfer " + leader);
      } else { // a backup takes over only from a silent primary
        List<NodeId> others = wanted.nodeIds(node -> !node.id().equals(leader));
        run("kill", others);
        run("wait leader == '" + leader + "' within 15s");
        run("start", others);
      }
    }
    awaitAgreement();
    run("kill", wanted.nodeIds(node -> !node.alive()));
    cluster.faults().changeLinks(rules -> wanted.faults());
    cluster.faults().changeNodes(rules -> wanted.nodeFaults());
    cluster.faults().changeHolds(rules -> wanted.heldMessages().rules());
    cluster.settle();
    if (!cluster.view().hasNode(leader, NodeView::leads)) {
      throw new TrialException(leader + " does not lead again");
    }
  }

  /** Starts an election whenever none has a winner, because the lesson's pace may have no timer. */
  private void awaitAgreement() throws TrialException, InterruptedException {
    for (int round = 0; round < ROUNDS; round++) {
      if (cluster.await(ClusterRewind::agrees, ROUND)) {
        return;
      }
      ClusterView view = cluster.view();
      if (cluster.spec().isRaft() && view.leader().isEmpty()) {
        view.running().stream()
            .filter(node -> view.voters().contains(node.id()))
            .max(
                Comparator.comparingLong(
                        (NodeView node) -> LogTerms.termAt(node.terms(), node.lastIndex()))
                    .thenComparingLong(NodeView::lastIndex))
            .ifPresent(newest -> folder.run("elect " + newest.id(), reply -> {}));
      }
    }
    throw new TrialException("the nodes do not agree on a leader and a log");
  }

  private static boolean agrees(ClusterView view) {
    NodeView leader = view.leader().orElse(null);
    return leader != null
        && view.leaders().size() == 1
        && view.unheard().isEmpty()
        && view.nodes().values().stream()
            .allMatch(
                node ->
                    node.term() == leader.term()
                        && node.lastIndex() == leader.lastIndex()
                        && node.appliedIndex() == leader.lastIndex())
        && (leader.role() != Role.PRIMARY
            || leader.replicators().values().stream()
                .allMatch(backup -> backup.state().equals(NodeView.Replicator.IN_SYNC)));
  }

  private void run(String command, List<NodeId> nodes) throws TrialException, InterruptedException {
    if (!nodes.isEmpty()) {
      run(command + " " + String.join(" ", NodeId.names(nodes)));
    }
  }

  private void run(String line) throws TrialException, InterruptedException {
    CommandResult result = folder.run(line, reply -> {});
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    if (result.status() != 0) {
      throw new TrialException(line + ": " + result.message());
    }
  }
}
