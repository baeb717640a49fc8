package sandstore.lab.cluster.members;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import sandstore.lab.cluster.control.FaultPublisher;
import sandstore.lab.cluster.hosts.NodeControl;
import sandstore.lab.cluster.hosts.ProcessControl;
import sandstore.lab.cluster.state.ClusterStateFile;
import sandstore.lab.cluster.state.NodeList;
import sandstore.lab.cluster.state.SiteLayout;
import sandstore.lab.event.EventFeed;
import sandstore.lab.health.Problem;
import sandstore.lab.health.Problems;
import sandstore.lab.health.QuorumState;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeFault;
import sandstore.lab.view.NodeView;
import sandstore.lab.view.SafetySetting;
import sandstore.proto.Failure;
import sandstore.proto.MemberEntry;
import sandstore.proto.NodeRule;
import sandstore.proto.TableResponse;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.SiteMap;
import sandstore.wire.member.Voters;

/**
 * Runs the {@code JoinProtocol} for a node of the lab. Between its steps, it updates the home,
 * starts the process, and reports the progress. An interrupted join continues where it stopped.
 */
record NodeJoin(
    NodeControl control,
    ClusterStateFile stateFile,
    FaultPublisher faults,
    EventFeed feed,
    MembershipSteps steps) {
  /** The join fails if the learner makes no progress for this time. The total time has no limit. */
  private static final Duration NO_PROGRESS = Duration.ofSeconds(120);

  /** The same limit while a known fault keeps the log from the learner. */
  private static final Duration BLOCKED = Duration.ofSeconds(15);

  NodeId add(
      @Nullable NodeId named, @Nullable String zone, boolean learner, Consumer<String> report)
      throws InterruptedException {
    TableResponse table = steps.table();
    NodeId node = named == null ? interrupted(table, zone).orElseGet(() -> next(table)) : named;
    if (!node.isNode()) {
      throw new UsageException("a node has a name like node6, not " + Style.sanitize(node.name()));
    }
    if (stateFile.nodeList().has(node)) {
      boolean asPlanned =
          named == null
              && stateFile.nodeList().member(node).pending() == NodeList.PendingRole.LEARNER;
      resume(table, node, zone, learner || asPlanned, report);
      return node;
    }
    String chosenZone = zoneFor(node, zone);
    stateFile.spec().resized(stateFile.nodeList().nodes().size() + 1, 1, 1); // refuses too many
    control.requireCertificate(node);
    steps.requireUsableFolder(node);
    report.accept("quorum before the change: " + steps.quorum());
    long generation = steps.protocol(node).admit(table, chosenZone, false);
    start(node, chosenZone, generation, !learner, report);
    return node;
  }

  /** With sites, the default is the smallest site that stores chunks. */
  private String zoneFor(NodeId node, @Nullable String named) {
    SiteMap sites = new SiteMap(stateFile.sites());
    if (sites.isEmpty()) {
      return named == null ? stateFile.nodeList().zoneForNew(node) : named;
    }
    if (named != null) {
      SiteLayout.requireSite(sites.proto(), named);
      return named;
    }
    return sites.names().stream()
        .filter(site -> !site.equals(sites.proto().getWitness()))
        .min(Comparator.comparingInt(site -> sites.nodesIn(site).size()))
        .orElseThrow();
  }

  /** A node whose join has begun, in the home or only in the log. */
  private Optional<NodeId> interrupted(TableResponse table, @Nullable String zone) {
    return table.getMembersList().stream()
        .filter(entry -> entry.getState() != MemberEntry.State.REMOVED)
        .filter(entry -> zone == null || zone.equals(entry.getZone()))
        .map(entry -> new NodeId(entry.getNode()))
        .filter(node ->
            !stateFile.nodeList().has(node)
                || stateFile.nodeList().member(node).isJoining()
                || neverGotLog(node))
        .findFirst();
  }

  /** Older versions did not record an incomplete join in the home. */
  private boolean neverGotLog(NodeId node) {
    ClusterView view = feed.view();
    return view.leader().isPresent()
        && !MembershipSteps.isPeer(view, node)
        && view.hasNode(node, n -> n.alive() && n.known() && n.lastIndex() == 0);
  }

  /** Starts a node whose join was interrupted, and completes the join if a majority runs. */
  void complete(NodeId node) throws InterruptedException {
    if (!control.hasProcess(node)) {
      launch(node);
      if (!hasMajority()) {
        return;
      }
    }
    requireMajorityFor(node);
    boolean learner = stateFile.nodeList().member(node).pending() == NodeList.PendingRole.LEARNER;
    resume(steps.table(), node, null, learner, step -> {});
  }

  private void resume(
      TableResponse table,
      NodeId node,
      @Nullable String zone,
      boolean learner,
      Consumer<String> report)
      throws InterruptedException {
    NodeList.Member member = stateFile.nodeList().member(node);
    if (zone != null && !zone.equals(member.zone())) {
      throw new UsageException(node + " is in " + member.zone() + ", and a member cannot move");
    }
    if (feed.view().voters().contains(node) && member.voter() && !member.wiped()) {
      throw new UsageException(node + " is already a voting member", "member lists all members");
    }
    boolean retired =
        !member.wiped()
            && table.getMembersList().stream()
                .anyMatch(entry ->
                    entry.getNode().equals(node.name())
                        && entry.getState() == MemberEntry.State.REMOVED);
    if (retired) { // by a removal that was interrupted before it updated the home
      if (control.hasProcess(node)) {
        control.kill(node);
      }
      stateFile.change(list -> list.changed(node, NodeList.Member::asEvicted));
    }
    if (member.wiped() || retired) {
      rejoin(node, report);
      return;
    }
    stateFile.change(
        list -> list.changed(node, now -> now.withVote(false).joiningAs(role(!learner))));
    launch(node);
    addPeer(node, !learner, report);
  }

  private NodeId next(TableResponse table) {
    int highest = stateFile.nodeList().nodes().stream().mapToInt(NodeId::number).max().orElse(0);
    for (MemberEntry entry : table.getMembersList()) {
      highest = Math.max(highest, new NodeId(entry.getNode()).number());
    }
    return NodeId.of(highest + 1);
  }

  /** Removes the old generation of a wiped node, and adds the next one. */
  void rejoin(NodeId node, Consumer<String> report) throws InterruptedException {
    NodeList.Member member = stateFile.nodeList().member(node);
    requireMajorityFor(node);
    TableResponse table = steps.table();
    if (member.evicted()) {
      steps.retireFolder(node, member.generation()); // it may be an unmarked copy from a backup
    }
    long generation = steps.protocol(node).admit(table, member.zone(), true);
    steps.awaitView(node + " still votes", view -> !view.voters().contains(node));
    report.accept(
        "%s, generation %s, no longer votes: %s"
            .formatted(node, member.generation(), steps.quorumText()));
    boolean vote =
        member.voter() || member.evicted() || member.pending() == NodeList.PendingRole.VOTER;
    start(node, member.zone(), generation, vote, report);
  }

  /** Fails at once, if no leader can come. */
  private void requireMajorityFor(NodeId node) {
    if (!hasMajority()) {
      throw new DefiniteFailure(
          Failure.Code.NO_LEADER,
          node + " cannot rejoin: only a majority can admit it again; nothing was changed");
    }
  }

  private boolean hasMajority() {
    NodeList members = stateFile.nodeList();
    long running = members.voters().stream().filter(control::hasProcess).count();
    return QuorumState.of(feed.view()).hasMajority()
        && (feed.view().leader().isPresent() || running > members.voters().size() / 2);
  }

  private static NodeList.PendingRole role(boolean vote) {
    return vote ? NodeList.PendingRole.VOTER : NodeList.PendingRole.LEARNER;
  }

  /** Records an admitted generation in the home, and starts it on an empty folder. */
  private void start(
      NodeId node, String zone, long generation, boolean vote, Consumer<String> report)
      throws InterruptedException {
    steps.archiveFolder(node);
    var member = new NodeList.Member(zone, generation, false, false, false);
    boolean isNew = !stateFile.nodeList().has(node);
    stateFile.change(list -> list.with(node, member.joiningAs(role(vote))));
    if (isNew) {
      faults.extendLinksTo(node);
    }
    report.accept(node + " is admitted, generation " + generation + ", in " + zone);

    launch(node);
    addPeer(node, vote, report);
  }

  /** Gives an admitted node the settings of the cluster, and starts it unless it runs. */
  private void launch(NodeId node) throws InterruptedException {
    faults.publishLayout();
    if (control.hasProcess(node)) {
      return;
    }
    List<SafetySetting> off = SafetySetting.off(feed.view());
    if (!off.isEmpty()) {
      faults.changeNodes(rules -> withUnsafe(rules, node, off));
    }
    control.launch(node);
  }

  /** Safety settings that are off in the cluster are off on a new node too. */
  private static List<NodeRule> withUnsafe(
      Collection<NodeRule> rules, NodeId node, List<SafetySetting> off) {
    NodeRule.Builder own =
        rules.stream()
            .filter(rule -> rule.getNode().equals(node.name()))
            .findAny()
            .orElse(NodeFault.none(node.name()))
            .toBuilder();
    off.forEach(setting -> setting.set(own, true));
    List<NodeRule> all = new ArrayList<>(rules);
    all.removeIf(rule -> rule.getNode().equals(node.name()));
    all.add(own.build());
    return all;
  }

  /**
   * Replicates the log to a running node. Then gives it a vote, if that is wanted and there is
   * room.
   */
  private void addPeer(NodeId node, boolean vote, Consumer<String> report)
      throws InterruptedException {
    long generation = stateFile.nodeList().member(node).generation();
    boolean bringsChunks = generation > 1 && feed.view().hasNode(node, n -> n.chunks() > 0);
    steps.protocol(node).addLearner(generation);
    steps.awaitView(node + " has not become a learner", view -> MembershipSteps.isPeer(view, node));
    long target = feed.view().leader().map(NodeView::commitIndex).orElse(0L);
    report.accept(node + " is a learner, and needs the log up to entry " + target);
    if (!awaitCatchUp(node, target)) {
      throw new DefiniteFailure(
          Failure.Code.UNREACHABLE,
          "%s is a learner, but does not get the log%s; member add %s completes the change"
              .formatted(
                  node, obstacle(feed.view(), node).map(why -> ": " + why).orElse(""), node));
    }
    long from = feed.view().node(node).map(NodeView::snapshotIndex).orElse(0L);
    String source = from > 0 ? "a snapshot of " + from + " entries" : "the log";
    report.accept(node + " has caught up from " + source);
    boolean votes = vote ? promote(node, generation) : feed.view().voters().contains(node);
    stateFile.change(list -> list.changed(node, member -> member.withVote(votes)));
    if (votes) {
      steps.awaitView(node + " has not become a voter", view -> view.voters().contains(node));
      report.accept(node + " now votes: " + steps.quorumText());
    } else if (vote) {
      report.accept(node + " stays a learner: at most " + Voters.MAX_VOTERS + " nodes vote");
    }
    if (bringsChunks) {
      steps.awaitListedChunks();
    }
  }

  private boolean promote(NodeId node, long generation) throws InterruptedException {
    try {
      return steps.protocol(node).promote(generation);
    } catch (DefiniteFailure e) {
      if (e.code() != Failure.Code.UNREACHABLE) {
        throw e;
      }
      String why = obstacle(feed.view(), node).orElse("it no longer answers the leader in time");
      throw new DefiniteFailure(
          e.code(),
          "%s has the log, but got no vote: %s; member add %s completes the change"
              .formatted(node, why, node),
          e);
    }
  }

  /** Waits while the node applies entries, or copies a snapshot. */
  private boolean awaitCatchUp(NodeId node, long target) throws InterruptedException {
    while (true) {
      long before = applied(feed.view(), node);
      if (before >= target) {
        return true;
      }
      Predicate<ClusterView> changed = view -> applied(view, node) > before || hasEnded(view, node);
      if (!steps.await(changed, BLOCKED) && obstacle(feed.view(), node).isPresent()) {
        return false;
      }
      boolean moved = steps.await(changed, NO_PROGRESS.minus(BLOCKED));
      if (hasEnded(feed.view(), node) || !(moved || installsSnapshot(feed.view(), node))) {
        return false;
      }
    }
  }

  /** The known fault that keeps the log from the node. */
  private static Optional<String> obstacle(ClusterView view, NodeId node) {
    return switch (ProcessControl.state(view, node)) {
      case EXITED -> Optional.of("it is not running");
      case PAUSED -> Optional.of("it is paused");
      case QUARANTINED -> Optional.of("it is quarantined");
      case STARTING, RUNNING, UNREACHABLE ->
          view.leader()
              .filter(leader -> !view.connected(leader.id(), node))
              .map(leader -> "its link to the leader " + leader.id() + " is cut")
              .or(() -> Problems.withoutMajority(view).map(Problem::headline));
    };
  }

  /** Whether the leader waits for the node to install a snapshot. */
  private static boolean installsSnapshot(ClusterView view, NodeId node) {
    return view.leader()
        .map(leader -> leader.replicators().get(node))
        .filter(replicator -> replicator.state().equals("Snapshot"))
        .isPresent();
  }

  private static long applied(ClusterView view, NodeId node) {
    return view.node(node).filter(NodeView::alive).map(NodeView::appliedIndex).orElse(-1L);
  }

  private static boolean hasEnded(ClusterView view, NodeId node) {
    return view.hasNode(
        node,
        n -> n.process() == NodeView.Process.EXITED || n.process() == NodeView.Process.QUARANTINED);
  }
}
