package sandstore.lab.explain;

import static sandstore.lab.explain.EventStory.by;

import com.google.common.collect.Lists;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import sandstore.lab.view.HeldMessagesView.Held;
import sandstore.lab.view.LogTerms;
import sandstore.lab.view.NodeView;
import sandstore.proto.ConfigurationChanged;
import sandstore.proto.Event;
import sandstore.proto.RpcDetail;
import sandstore.wire.NodeId;

/**
 * Finds the nodes that have a log entry, and explains why others do not.
 *
 * @param kind the RPC that replicates entries in this topology
 */
record EntryHolders(EventStory story, long index, String kind) {
  /** The given nodes that have the entry with this term, in order. Term 0 matches any term. */
  List<NodeId> holders(Collection<NodeId> among, long term) {
    return story.view().nodes().values().stream()
        .filter(n -> among.contains(n.id()) && n.lastIndex() >= index)
        .filter(n -> term == 0 || termAt(n) == term)
        .map(NodeView::id)
        .toList();
  }

  /**
   * The voters of the configuration that the entry was appended in. A later change of members does
   * not count.
   */
  List<NodeId> voters() {
    Optional<NodeId> leader = story.view().leader().map(NodeView::id);
    List<ConfigurationChanged> changes =
        story
            .all(e ->
                e.hasConfigurationChanged()
                    && leader.map(id -> id.name().equals(e.getNode())).orElse(true))
            .stream()
            .map(e -> e.event().getConfigurationChanged())
            .toList();
    if (changes.stream().noneMatch(change -> change.getIndex() > index)) {
      return story.view().voters();
    }
    return Lists.reverse(changes).stream()
        .filter(change -> change.getIndex() <= index)
        .max(Comparator.comparingLong(ConfigurationChanged::getIndex))
        .map(change -> change.getVotersList().stream().map(NodeId::new).sorted().toList())
        .orElse(story.view().voters());
  }

  /** The term of the entry in the node's log. */
  long termAt(NodeView node) {
    return LogTerms.termAt(node.terms(), index);
  }

  /** Cites the events that show that these nodes have the entry. */
  void cite(Collection<NodeId> holders) {
    for (NodeId node : holders) {
      if (story.citeNewest(by(node, this::appends)).isEmpty()) {
        story.citeNewest(by(node, e -> e.getNodeState().getLastIndex() >= index));
      }
    }
  }

  private boolean appends(Event e) {
    return e.getEntriesAppended().getFirst() <= index && index <= e.getEntriesAppended().getLast();
  }

  boolean truncates(Event e) {
    var range = e.getEntriesTruncated();
    return range.getFirst() <= index && index <= range.getLast();
  }

  /** Explains in a clause why the node lacks the entry, and cites the cause. */
  String whyMissing(NodeId node, NodeId leader) {
    String trouble = story.whyUnreachable(node, leader);
    if (!trouble.isEmpty()) {
      return trouble;
    }
    var requests = story.held(kind).filter(h -> !h.message().getReply());
    List<Held> held = requests.filter(h -> h.from().equals(leader) && h.to().equals(node)).toList();
    if (!held.isEmpty()) {
      Held first = held.stream().filter(this::carries).findFirst().orElse(held.get(0));
      story.citeHeld(first);
      return carries(first)
          ? "would get it with the message " + first.id() + ", which is held"
          : "waits for " + first.id() + ", which comes before it";
    }
    var failedCall = by(leader, e -> e.getRpcFailed().getTo().equals(node.name()));
    var failure = story.citeNewest(failedCall.and(e -> e.getRpcFailed().getKind().equals(kind)));
    return failure.isPresent() ? "did not answer" : "has not reported that it has it";
  }

  private boolean carries(Held request) {
    RpcDetail detail = request.message().getDetail();
    return detail.getPreviousIndex() < index
        && index <= detail.getPreviousIndex() + detail.getEntries();
  }

  /** Explains in a clause why the leader does not count the copies, and cites held replies. */
  String whyNotCounted(NodeId leader) {
    List<Held> replies =
        story.held(kind).filter(h -> h.message().getReply() && h.to().equals(leader)).toList();
    replies.forEach(story::citeHeld);
    String cause = replies.isEmpty() ? "" : ": " + replies.get(0).id() + " waits";
    return leader + " does not know that yet" + cause;
  }

  /** {@code node1, node2 have entry 7}. */
  String counted(List<NodeId> holders) {
    String who = holders.isEmpty() ? "no node" : names(holders);
    return who + (holders.size() <= 1 ? " has" : " have") + " entry " + index;
  }

  static String names(List<NodeId> nodes) {
    return String.join(", ", nodes.stream().map(NodeId::name).toList());
  }
}
