package sandstore.lab.explain;

import static sandstore.lab.explain.EventStory.by;

import com.google.common.collect.Lists;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import sandstore.lab.event.LabEvent;
import sandstore.lab.eventtext.EventSentence;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.proto.Event;
import sandstore.proto.Event.KindCase;
import sandstore.proto.LinkRule;
import sandstore.wire.LinkEffects;
import sandstore.wire.NodeId;

/** Explains how a node's time as leader of a term, or as primary of a view, began and ended. */
final class LeadershipPeriod {
  private LeadershipPeriod() {}

  static boolean begins(Event e) {
    return e.hasRoleChanged() && ClusterView.leads(e.getRoleChanged().getRole());
  }

  /** Explains in a clause why the node had no leader before an event, and cites the cause. */
  static String predecessor(EventStory story, NodeId node, LabEvent event) {
    var began = story.newestBefore(event, e -> begins(e) && !e.getNode().equals(node.name()));
    if (began.isEmpty()) {
      return story.hasDropped(KindCase.ROLE_CHANGED)
          ? "it heard no leader (the lab has dropped the events before that)"
          : "no leader was known";
    }
    story.cite(began.get());
    String leader = began.get().event().getNode();
    long from = began.get().order() + 1;
    var cause = story.newestIn(from, event.order() - 1, e -> silences(e, leader, node.name()));
    if (cause.filter(e -> !e.event().hasLeaderStepped()).isEmpty()) {
      Optional<LabEvent> stall =
          story.citeNewest(e -> stalledBefore(e, leader, event.event(), story.view()));
      if (stall.isPresent()) {
        return EventSentence.of(stall.get().event());
      }
    }
    cause.ifPresent(story::cite);
    boolean dropped =
        story.hasDroppedAfter(
            from - 1,
            KindCase.NODE_EXITED,
            KindCase.NODE_PAUSED,
            KindCase.NODE_STALLED,
            KindCase.LEADER_STEPPED,
            KindCase.FAULT_SET);
    String unknown =
        dropped ? "the lab has dropped events of that time" : "the lab did not see why";
    return cause
        .map(e -> clause(e.event(), leader, node.name()))
        .orElse("it heard nothing from " + leader + " for too long (" + unknown + ")");
  }

  /**
   * Whether the leader stalled within two timeouts before the election. A node reports a stall only
   * when it runs again, so the times decide, and not the order of the events.
   */
  private static boolean stalledBefore(Event e, String leader, Event election, ClusterView view) {
    if (!e.hasNodeStalled() || e.getNodeStalled().getPaused() || !e.getNode().equals(leader)) {
      return false;
    }
    long timeout = view.node(new NodeId(leader)).map(NodeView::electionTimeoutMillis).orElse(0L);
    long endedAfter = TimeUnit.NANOSECONDS.toMillis(e.getNanos() - election.getNanos());
    return endedAfter < e.getNodeStalled().getMillis() && endedAfter > -2 * timeout;
  }

  private static boolean silences(Event e, String leader, String node) {
    return switch (e.getKindCase()) {
      case NODE_EXITED -> e.getNodeExited().getNode().equals(leader);
      case NODE_PAUSED -> e.getNodePaused().getNode().equals(leader);
      case LEADER_STEPPED -> e.getNode().equals(leader);
      case FAULT_SET -> cuts(e.getFaultSet().getRule(), leader, node);
      default -> false;
    };
  }

  private static boolean cuts(LinkRule rule, String leader, String node) {
    return LinkEffects.blocks(rule) && rule.getFrom().equals(leader) && rule.getTo().equals(node);
  }

  private static String clause(Event e, String leader, String node) {
    return switch (e.getKindCase()) {
      case NODE_EXITED -> leader + ", the previous leader, had exited";
      case NODE_PAUSED -> leader + ", the previous leader, was paused";
      case LEADER_STEPPED -> leader + " had stepped down";
      default -> node + " could not hear " + leader + ", the previous leader";
    };
  }

  /** Completes an answer: "NODE leads HOW", or "NODE led HOW" and what ended the leadership. */
  static Explanation answer(EventStory story, NodeId node, LabEvent began, String how) {
    story.cite(began);
    long term = began.event().getRoleChanged().getTerm();
    if (story.view().hasNode(node, n -> n.alive() && n.leads() && n.term() == term)) {
      return story.answer(node + " leads " + how);
    }
    var stepsDown = by(node, Event::hasLeaderStepped);
    Optional<LabEvent> end =
        story.firstAfter(began, stepsDown.or(e -> e.getNodeExited().getNode().equals(node.name())));
    end.ifPresent(story::cite);
    if (end.filter(e -> e.event().hasLeaderStepped()).isPresent()) {
      story
          .firstAfter(began, by(node, e -> e.getRuleApplied().getStepsDown()))
          .ifPresent(story::cite);
    }
    String ended =
        end.map(e -> e.event().hasNodeExited() ? "it has exited since" : "it stepped down later")
            .orElse(
                story.hasDroppedAfter(began.order(), KindCase.LEADER_STEPPED, KindCase.NODE_EXITED)
                    ? "the lab has dropped events of the time after that"
                    : "the lab did not see it step down");
    var next = story.citeNewest(e -> begins(e) && e.getRoleChanged().getTerm() > term);
    if (next.isPresent()) {
      Event won = next.get().event();
      ended += ", and " + won.getNode() + " took over in term " + won.getRoleChanged().getTerm();
    }
    return story.answer(node + " led " + how + "; " + ended);
  }

  /** Answers for a node whose time as leader, if it had one, began among the dropped events. */
  static Explanation dropped(EventStory story, NodeId node) {
    String won =
        Lists.reverse(story.view().elections()).stream()
            .filter(e -> e.leader().equals(Optional.of(node)))
            .findFirst()
            .map(e ->
                node
                    + " won the election for term "
                    + e.term()
                    + ", but the lab has dropped its events")
            .orElse(
                "the lab has dropped its older events, and the later ones do not show "
                    + node
                    + " become leader");
    return story.answer(won + "; " + now(story));
  }

  /** Names the current leader in a clause, and cites the latest change of leader. */
  static String now(EventStory story) {
    story.citeNewest(LeadershipPeriod::begins);
    Optional<NodeView> leader = story.view().leader();
    return leader.map(l -> l.id() + " leads in term " + l.term()).orElse("no node leads");
  }
}
