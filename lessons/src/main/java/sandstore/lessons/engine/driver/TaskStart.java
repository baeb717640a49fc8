// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.driver;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import sandstore.lab.CommandCatalog;
import sandstore.lab.FaultHistory;
import sandstore.lab.FaultState;
import sandstore.lab.Lab;
import sandstore.lab.Rights;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.health.QuorumState;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.lab.view.SafetySetting;
import sandstore.lessons.engine.machine.Input.Change;
import sandstore.proto.Event;
import sandstore.proto.Role;

/** The cluster at the start of a task, and the commands that have run since. Thread-safe. */
final class TaskStart {
  private static final Duration CATCH_UP = Duration.ofSeconds(5);

  /** They change nothing, although they do not only observe. */
  private static final Set<String> HARMLESS = Set.of("wait", "expect", "watch", "repeat");

  private static final Set<Event.KindCase> LASTING =
      Set.of(
          Event.KindCase.OPERATION_INVOKED,
          Event.KindCase.REQUEST_SERVED,
          Event.KindCase.REPAIR_DONE,
          Event.KindCase.REPLICA_REPAIRED,
          Event.KindCase.REPLICA_CORRUPT,
          Event.KindCase.ENTRIES_TRUNCATED);

  private final Lab lab;
  private final Optional<Cluster> cluster;
  private final ClusterView view;
  private final FaultState faults;
  private final boolean quiet;
  private volatile Change commands = Change.NONE;

  TaskStart(Lab lab) {
    this.lab = lab;
    cluster = lab.cluster();
    cluster.ifPresent(Cluster::settleOwnEvents);
    view = lab.view();
    faults = cluster.map(FaultState::of).orElseGet(() -> FaultState.of(view));
    quiet = isQuiet(view) && !lab.jobs().running();
  }

  /**
   * Without a cut link or a held message, no node knows something that the others must not learn.
   */
  private static boolean isQuiet(ClusterView view) {
    return view.leaders().size() == 1
        && QuorumState.of(view).hasMajority()
        && view.badLinks(rule -> rule.getCut() || rule.getLoss() > 0) == 0
        && view.heldMessages().rules().isEmpty()
        && view.clock().isNormal()
        && SafetySetting.off(view).isEmpty()
        && view.siteState().lag().getChunks() == 0;
  }

  /** Notes a command that is about to run. */
  synchronized void observe(CommandSpec command) {
    Rights rights = CommandCatalog.rights(command);
    boolean harmless =
        rights.effect() == Rights.Effect.OBSERVES
            || HARMLESS.contains(command.name())
            || command.userObject().getClass().getName().startsWith("sandstore.lessons.");
    boolean revertible =
        (rights.faults() != Rights.Faults.NONE && !rights.destructive())
            || command.name().matches("undo|clock");
    if (!harmless && commands != Change.OTHER) {
      commands = revertible ? Change.FAULTS : Change.OTHER;
    }
  }

  /**
   * How the cluster differs now.
   *
   * @param untouched whether the task's checks are as they were
   */
  Change change(boolean untouched) {
    if (commands == Change.OTHER || !hasNoLastingEffect()) {
      return Change.OTHER;
    }
    if (commands == Change.NONE
        && untouched
        && FaultState.of(lab.view()).commandsTo(FaultState.of(view)).isEmpty()) {
      return Change.NONE;
    }
    return quiet ? Change.FAULTS : Change.OTHER;
  }

  /** No command takes back an election, a user's request, a repair, or a stopped node's return. */
  private boolean hasNoLastingEffect() {
    cluster.ifPresent(Cluster::settleOwnEvents);
    ClusterView now = lab.view();
    return cluster.equals(lab.cluster())
        && now.term() == view.term()
        && now.nodeIds(TaskStart::leads).equals(view.nodeIds(TaskStart::leads))
        && view.nodes().values().stream()
            .filter(node -> faults.process(node.id()) != NodeView.Process.RUNNING)
            .allMatch(was -> now.hasNode(was.id(), node -> isUnchanged(was, node)))
        && lab.timeline().stream()
            .flatMap(EventTimeline::available)
            .noneMatch(
                at -> at.order() > view.order() && LASTING.contains(at.event().getKindCase()));
  }

  private static boolean isUnchanged(NodeView was, NodeView now) {
    return now.incarnation() == was.incarnation()
        && now.term() == was.term()
        && now.lastIndex() == was.lastIndex();
  }

  private static boolean leads(NodeView node) {
    return node.alive() && node.leads();
  }

  /** Takes the faults back. Returns whether the cluster is then as it was. */
  boolean undoFaults() throws InterruptedException {
    Cluster running = cluster.orElseThrow();
    FaultState.of(running).changeTo(faults, running);
    FaultHistory.of(running).close();
    return running.await(this::hasCaughtUp, CATCH_UP) && hasNoLastingEffect();
  }

  /** The leader hears each node that it heard before, and each running node has its log. */
  private boolean hasCaughtUp(ClusterView now) {
    NodeView leader = now.leader().orElse(null);
    return leader != null
        && view.unheard().containsAll(now.unheard())
        && now.running().stream().allMatch(node -> node.appliedIndex() == leader.lastIndex())
        && (leader.role() != Role.PRIMARY
            || now.running().stream()
                .flatMap(node -> Stream.ofNullable(leader.replicators().get(node.id())))
                .allMatch(backup -> backup.state().equals(NodeView.Replicator.IN_SYNC)));
  }
}
