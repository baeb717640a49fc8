package sandstore.lab.cluster.members;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import sandstore.lab.cluster.control.FaultPublisher;
import sandstore.lab.cluster.hosts.NodeControl;
import sandstore.lab.cluster.state.ClusterStateFile;
import sandstore.lab.cluster.state.NodeList;
import sandstore.lab.cluster.state.SiteLayout;
import sandstore.lab.event.EventFeed;
import sandstore.lab.explain.MissingQuorum;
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

  NodeId add(
      @Nullable NodeId named, @Nullable String zone, boolean learner, Consumer<String> report)
      throws InterruptedException {
    TableResponse table = steps.table();
    NodeId node = named == null ? next(table) : named;
    if (!node.isNode()) {
      throw new UsageException(
          "a node is named node6 or the like, not " + Style.sanitize(node.name()));
    }
    if (stateFile.nodeList().has(node)) {
      resume(node, zone, learner, report);
      return node;
    }
    String chosenZone = zoneFor(node, zone);
    stateFile.spec().resized(stateFile.nodeList().nodes().size() + 1, 1, 1); // refuses too many
    control.requireCertificate(node);
    report.accept("now " + steps.quorumText());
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

  private void resume(NodeId node, @Nullable String zone, boolean learner, Consumer<String> report)
      throws InterruptedException {
    NodeList.Member member = stateFile.nodeList().member(node);
    if (zone != null && !zone.equals(member.zone())) {
      throw new UsageException(node + " is in " + member.zone() + ", and stays there");
    }
    if (feed.view().voters().contains(node) && !member.wiped()) {
      throw new UsageException(node + " is a member already, and votes", "member lists all");
    }
    if (member.wiped()) {
      rejoin(node, report);
      return;
    }
    if (!control.hasProcess(node)) {
      control.launch(node);
    }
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
        "%s, generation %s, has no vote any more: %s"
            .formatted(node, member.generation(), steps.quorumText()));
    start(node, member.zone(), generation, member.voter() || member.evicted(), report);
  }

  /** Fails at once, if no leader can come. */
  private void requireMajorityFor(NodeId wiped) {
    NodeList members = stateFile.nodeList();
    long running = members.voters().stream().filter(control::hasProcess).count();
    if (MissingQuorum.of(feed.view()).isPresent()
        || (feed.view().leader().isEmpty() && running <= members.voters().size() / 2)) {
      throw new DefiniteFailure(
          Failure.Code.NO_LEADER,
          "nothing was changed, no majority decides: "
              + wiped
              + " has lost its data, and only a majority can admit it again; why no leader explains it");
    }
  }

  /** Records an admitted generation in the home, and starts it on an empty folder. */
  private void start(
      NodeId node, String zone, long generation, boolean vote, Consumer<String> report)
      throws InterruptedException {
    steps.archiveFolder(node);
    stateFile.change(r -> r.with(node, new NodeList.Member(zone, generation, false, false, false)));
    faults.publishLayout();
    report.accept(node + " is admitted, generation " + generation + ", in " + zone);
    List<SafetySetting> off = SafetySetting.off(feed.view());
    if (!off.isEmpty()) {
      faults.changeNodes(rules -> withUnsafe(rules, node, off));
    }
    control.launch(node);
    addPeer(node, vote, report);
  }

  /** Safety settings that are off in the cluster are off on a new node too. */
  private static List<NodeRule> withUnsafe(
      Collection<NodeRule> rules, NodeId node, List<SafetySetting> off) {
    NodeRule.Builder own = NodeFault.none(node.name()).toBuilder();
    off.forEach(setting -> setting.set(own, true));
    List<NodeRule> all = new ArrayList<>(rules);
    all.removeIf(rule -> rule.getNode().equals(node.name())); // of an earlier generation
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
    steps.protocol(node).addLearner(generation);
    steps.awaitView(node + " is not seen learning", view -> MembershipSteps.isPeer(view, node));
    long target = feed.view().leader().map(NodeView::commitIndex).orElse(0L);
    report.accept(node + " is a learner, and needs the log up to entry " + target);
    if (!awaitCatchUp(node, target)) {
      throw new DefiniteFailure(
          Failure.Code.UNREACHABLE,
          node + " is a learner, and does not get the log; member add " + node + " goes on");
    }
    long from = feed.view().node(node).map(NodeView::snapshotIndex).orElse(0L);
    String how = from > 0 ? "the first " + from + " in a snapshot" : "one by one";
    report.accept(node + " got the entries, " + how);
    if (!vote) {
      return;
    }
    if (!steps.protocol(node).promote(generation)) {
      report.accept(node + " stays a learner: " + Voters.MAX_VOTERS + " voters are enough");
      return;
    }
    stateFile.change(r -> r.changed(node, member -> member.withVote(true)));
    steps.awaitView(node + " is not seen voting", view -> view.voters().contains(node));
    report.accept(node + " has a vote: " + steps.quorumText());
  }

  /** Waits while the node applies entries, or copies a snapshot. */
  private boolean awaitCatchUp(NodeId node, long target) throws InterruptedException {
    while (true) {
      long before = applied(feed.view(), node);
      if (before >= target) {
        return true;
      }
      boolean moved =
          feed.await(view -> applied(view, node) > before || hasExited(view, node), NO_PROGRESS);
      if (hasExited(feed.view(), node) || !(moved || installsSnapshot(feed.view(), node))) {
        return false;
      }
    }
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

  private static boolean hasExited(ClusterView view, NodeId node) {
    return view.hasNode(node, n -> n.process() == NodeView.Process.EXITED);
  }
}
