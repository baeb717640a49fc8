package sandstore.lab.explain;

import static sandstore.lab.explain.EventStory.by;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import sandstore.lab.event.LabEvent;
import sandstore.lab.eventtext.Decisions;
import sandstore.lab.view.ClusterView.Election;
import sandstore.proto.Event;
import sandstore.proto.Event.KindCase;
import sandstore.rules.RequestKind;
import sandstore.wire.NodeId;
import sandstore.wire.text.English;

/** Explains why a node started a Raft election, and which nodes voted for it. */
final class RaftLeaderAnswer {
  private RaftLeaderAnswer() {}

  static Explanation won(EventStory story, NodeId node, LabEvent won) {
    long term = won.event().getRoleChanged().getTerm();
    var starts = by(node, e -> e.getElectionStarted().getTerm() == term);
    Optional<LabEvent> started = story.newestBefore(won, starts.and(Event::hasElectionStarted));
    String start =
        started
            .map(s -> "it started an election because " + cause(story, node, s))
            .orElse(
                story.hasDropped(KindCase.ELECTION_STARTED)
                    ? "the lab has dropped the start of its election"
                    : "the lab did not see its election start");
    String how = "in term " + term + ": " + start + "; " + result(story, node, term, won);
    // The events of a voter can arrive before those of the candidate, and show its later log.
    Optional<LabEvent> first =
        started.map(at ->
            story.all(e -> isVoteIn(e, term) && isVoteFor(e, node)).stream()
                .findFirst()
                .filter(vote -> vote.order() < at.order())
                .orElse(at));
    return LeadershipPeriod.answer(story, node, won, how)
        .withDetails(
            first.map(at -> UnelectableNodes.in(story.viewBefore(at), node)).orElse(List.of()));
  }

  private static String result(EventStory story, NodeId winner, long term, LabEvent won) {
    int votes = citeVotes(story, winner, term);
    OptionalInt quorum = quorum(story, term, won);
    if (quorum.isPresent() && votes >= quorum.getAsInt()) {
      return "it got " + English.count(votes, "vote") + " and needed " + quorum.getAsInt();
    }
    String needed =
        quorum.isPresent() ? English.count(quorum.getAsInt(), "vote") : "a majority of the votes";
    return "it needed "
        + needed
        + (story.hasDropped(KindCase.VOTE_CAST)
            ? ", of which the lab still has " + votes + " (it has dropped older events)"
            : ", of which the lab saw " + votes);
  }

  /**
   * The votes that a candidate needed in a term. The view has only the latest elections; for an
   * older one, the candidate's last configuration before its event counts.
   */
  private static OptionalInt quorum(EventStory story, long term, LabEvent ofCandidate) {
    OptionalInt known = election(story, term).map(Election::quorum).orElse(OptionalInt.empty());
    if (known.isPresent()) {
      return known;
    }
    NodeId candidate = new NodeId(ofCandidate.event().getNode());
    return story
        .newestBefore(ofCandidate, by(candidate, e -> voterCount(e) > 0))
        .filter(e -> !story.hasDroppedAfter(e.order(), KindCase.CONFIGURATION_CHANGED))
        .map(e -> OptionalInt.of(voterCount(e.event()) / 2 + 1))
        .orElse(OptionalInt.empty());
  }

  private static int voterCount(Event e) {
    return e.hasNodeState()
        ? e.getNodeState().getVotersCount()
        : e.getConfigurationChanged().getVotersCount();
  }

  private static Optional<Election> election(EventStory story, long term) {
    return story.view().elections().stream().filter(e -> e.term() == term).findFirst();
  }

  /** Cites the last vote of each voter for the candidate, and returns the number of voters. */
  private static int citeVotes(EventStory story, NodeId candidate, long term) {
    Map<String, LabEvent> votes = new LinkedHashMap<>();
    for (LabEvent vote : story.all(e -> isVoteIn(e, term) && isVoteFor(e, candidate))) {
      votes.put(vote.event().getNode(), vote);
    }
    Map<String, LabEvent> cited = new HashMap<>(votes);
    reasons(story, candidate, term).forEach(reason -> cited.put(reason.event().getNode(), reason));
    cited.values().forEach(story::cite);
    int tallied =
        election(story, term)
            .map(e -> e.tally().getOrDefault(candidate, List.of()).size())
            .orElse(0);
    return Math.max(votes.size(), tallied);
  }

  /** The first decision of each voter on the candidate's request. Older recordings have none. */
  private static List<LabEvent> reasons(EventStory story, NodeId candidate, long term) {
    Map<String, LabEvent> first = new TreeMap<>();
    story
        .all(e ->
            Decisions.answers(e, RequestKind.VOTE)
                && e.getRuleApplied().getTerm() == term
                && e.getRuleApplied().getPeer().equals(candidate.name()))
        .forEach(at -> first.putIfAbsent(at.event().getNode(), at));
    return List.copyOf(first.values());
  }

  private static boolean isVoteIn(Event e, long term) {
    return e.hasVoteCast() && e.getVoteCast().getTerm() == term;
  }

  private static boolean isVoteFor(Event e, NodeId candidate) {
    return e.getVoteCast().getCandidate().equals(candidate.name());
  }

  /** Explains in a clause why the node started the election, and cites the cause. */
  private static String cause(EventStory story, NodeId node, LabEvent started) {
    story.cite(started);
    if (started.event().getElectionStarted().getForced()) {
      return "it was asked to";
    }
    // A leadership transfer counts only for the next election of this node, and if no node has won
    // since.
    var transfer = by(node, e -> e.getRpcReceived().getKind().equals("TimeoutNow"));
    var either =
        transfer.or(e -> LeadershipPeriod.begins(e) || by(node, Event::hasElectionStarted).test(e));
    Optional<LabEvent> latest = story.newestBefore(started, either);
    if (latest.isPresent() && transfer.test(latest.get().event())) {
      story.cite(latest.get());
      return latest.get().event().getRpcReceived().getFrom() + " transferred the leadership to it";
    }
    long term = started.event().getElectionStarted().getTerm();
    var preVote = by(node, e -> e.hasPreVoteStarted() && e.getPreVoteStarted().getTerm() == term);
    story.newestBefore(started, preVote).ifPresent(story::cite);
    Optional<LabEvent> ownEnd =
        story
            .newestBefore(started, e -> e.hasLeaderStepped() || LeadershipPeriod.begins(e))
            .filter(at -> by(node, Event::hasLeaderStepped).test(at.event()));
    // The old leader of a transfer can report its step-down after the new one has won.
    Optional<LabEvent> lastWin = story.newestBefore(started, LeadershipPeriod::begins);
    if (ownEnd.isPresent()
        && lastWin.filter(at -> at.event().getNode().equals(node.name())).isPresent()) {
      story.cite(ownEnd.get());
      return "it had stepped down, and no other node had won since";
    }
    return LeadershipPeriod.predecessor(story, node, started);
  }

  static Explanation never(EventStory story, NodeId node) {
    Optional<LabEvent> tried = story.citeNewest(by(node, Event::hasElectionStarted));
    if (story.hasDroppedAfter(
        tried.map(LabEvent::order).orElse(0L), KindCase.ROLE_CHANGED, KindCase.ELECTION_STARTED)) {
      return LeadershipPeriod.dropped(story, node);
    }
    String now = LeadershipPeriod.now(story);
    story.citeRefusedPreVotes(node.name()::equals);
    if (tried.isEmpty()) {
      return story.answer("the lab did not see " + node + " start an election; " + now);
    }
    long term = tried.get().event().getElectionStarted().getTerm();
    String votes = English.count(citeVotes(story, node, term), "vote");
    story.all(e -> isVoteIn(e, term) && !isVoteFor(e, node)).forEach(story::cite);
    var reply = by(node, e -> e.getRpcAnswered().getKind().equals("RequestVote"));
    if (reasons(story, node, term).isEmpty()) {
      story.all(reply.and(e -> !e.getRpcAnswered().getDetail().getGranted())).forEach(story::cite);
    }
    story
        .held("RequestVote")
        .filter(h -> h.message().getFrom().equals(node.name()))
        .forEach(story::citeHeld);
    OptionalInt quorum = quorum(story, term, tried.get());
    return story.answer(
        "%s started an election for term %s and has not won: it got %s and needed %s; %s"
            .formatted(
                node,
                term,
                votes,
                quorum.isPresent() ? String.valueOf(quorum.getAsInt()) : "a majority",
                now));
  }
}
