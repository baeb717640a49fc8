package sandstore.lab.health;

import com.google.common.collect.Sets;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.LogTerms;
import sandstore.lab.view.NodeView;
import sandstore.proto.TermRun;
import sandstore.rules.TermLog;
import sandstore.wire.NodeId;
import sandstore.wire.failover.FailoverPolicy;
import sandstore.wire.failover.HeartbeatState;
import sandstore.wire.failover.InSyncReplicas;

/**
 * Asks the nodes' own {@link FailoverPolicy} which node of {@code replicated} would lead if some
 * nodes met, and which acknowledged entries that primary lacks. Pure. A quarantined node counts as
 * empty, because it returns only after a wipe.
 */
record FailoverForecast(ClusterView view, FailoverPolicy policy) {
  /** Acknowledged entries of one node's log, both ends included. */
  record LogSuffix(NodeId holder, long first, long last) {
    String entries() {
      return TermLog.entries(first, last);
    }

    @Override
    public String toString() {
      return entries() + " of " + holder;
    }
  }

  FailoverForecast(ClusterView view) {
    this(view, new FailoverPolicy(List.copyOf(view.nodes().keySet())));
  }

  /** What these nodes decide when they all run and hear only each other. */
  FailoverPolicy.Decision decide(Collection<NodeId> group) {
    long newest = group.stream().mapToLong(id -> replicas(node(id)).view()).max().orElseThrow();
    return policy.decide(group.stream().sorted().map(id -> state(id, newest)).toList(), List.of());
  }

  /**
   * The nodes that lead now or after some starts, resumes and changes of the cut links. The primary
   * of the largest group is first.
   */
  Stream<NodeId> possiblePrimaries() {
    List<NodeId> running = view.nodeIds(NodeView::alive);
    Set<NodeId> all = view.nodes().keySet();
    boolean cut = all.stream().anyMatch(a -> all.stream().anyMatch(b -> !view.connected(a, b)));
    return Sets.powerSet(all).stream()
        .filter(group -> !group.isEmpty() && (cut || group.containsAll(running)))
        .sorted(Comparator.comparing(group -> -group.size()))
        .flatMap(group -> decide(group).primary().stream())
        .distinct();
  }

  /** The acknowledged entries that these nodes discard when they follow that primary. */
  List<LogSuffix> discarded(Collection<NodeId> backups, NodeId primary) {
    return backups.stream().flatMap(id -> missingFrom(List.of(primary), id).stream()).toList();
  }

  /** The acknowledged entries of the holder that none of the other nodes has. */
  Optional<LogSuffix> missingFrom(List<NodeId> others, NodeId holder) {
    NodeView log = node(holder);
    long shared = others.stream().mapToLong(id -> sharedUpTo(log, node(id))).max().orElse(0);
    long last = acknowledgedUpTo(log);
    return shared < last ? Optional.of(new LogSuffix(holder, shared + 1, last)) : Optional.empty();
  }

  /** An in-sync backup has what its primary acknowledged, even if its events are still to come. */
  private long sharedUpTo(NodeView log, NodeView other) {
    NodeView primary = node(policy.ownerOf(other.term()));
    boolean inSync =
        isConfirmed(other) && primary.term() == other.term() && replicas(primary).has(other.id());
    return Math.max(commonPrefix(log, other), inSync ? commonPrefix(log, primary) : 0);
  }

  /** One primary wrote all entries of a term, so logs are equal up to their last common entry. */
  private static long commonPrefix(NodeView one, NodeView other) {
    return one.terms().stream()
        .mapToLong(run -> Math.min(endOf(run.getTerm(), one), endOf(run.getTerm(), other)))
        .max()
        .orElse(0);
  }

  /** The entries of a term whose primary the lab did not observe all count as acknowledged. */
  private long acknowledgedUpTo(NodeView log) {
    long last = 0;
    for (TermRun run : log.terms()) {
      long term = run.getTerm();
      long committed = node(policy.ownerOf(term)).acknowledged().getOrDefault(term, Long.MAX_VALUE);
      last = committed < run.getFirst() ? last : Math.min(committed, endOf(term, log));
    }
    return last;
  }

  /** The index of the node's last entry of this term; 0 if it has none. */
  private static long endOf(long term, NodeView node) {
    long end =
        node.terms().stream()
            .filter(run -> run.getTerm() > term)
            .mapToLong(run -> run.getFirst() - 1)
            .findFirst()
            .orElse(node.lastIndex());
    return LogTerms.termAt(node.terms(), end) == term && !NodeProblems.needsWipe(node) ? end : 0;
  }

  /** A primary steps down when it meets a node with a newer view. */
  private HeartbeatState state(NodeId id, long newestView) {
    NodeView node = node(id);
    boolean deposed = node.leads() && node.term() < newestView;
    long lastIndex = NodeProblems.needsWipe(node) ? 0 : node.lastIndex();
    return new HeartbeatState(
        id,
        node.leads() && !deposed,
        isConfirmed(node) && !deposed,
        replicas(node),
        LogTerms.termAt(node.terms(), lastIndex),
        lastIndex);
  }

  /** Older recordings lack the in-sync replicas. There, each running node counts as in sync. */
  private static boolean isConfirmed(NodeView node) {
    return node.sync().hasReplicas() ? node.sync().getConfirmed() : node.alive() && node.term() > 0;
  }

  private InSyncReplicas replicas(NodeView node) {
    boolean intact = !NodeProblems.needsWipe(node);
    return intact && node.sync().hasReplicas()
        ? InSyncReplicas.of(node.sync().getReplicas())
        : new InSyncReplicas(intact ? node.term() : 0, 0, policy.nodes());
  }

  private NodeView node(NodeId id) {
    return view.node(id).orElseThrow();
  }
}
