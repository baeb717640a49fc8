// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.report;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import sandstore.ownraft.contract.HostedNode;
import sandstore.ownraft.contract.ProgramEntry;
import sandstore.ownraft.contract.ProgramInput;
import sandstore.ownraft.contract.ProgramMessage;
import sandstore.ownraft.contract.Transition;
import sandstore.ownraft.search.Simulation;
import sandstore.rules.PeerRole;
import sandstore.rules.PeerState;
import sandstore.rules.RaftDecision;
import sandstore.rules.RaftRequest;
import sandstore.rules.RaftRule;
import sandstore.rules.RequestKind;
import sandstore.rules.TermLog;

/**
 * Finds where the steps of a program differ from the paper's rules. A difference is a lead for the
 * learner, and not always a mistake. Pure.
 */
public final class PaperComparison {
  private PaperComparison() {}

  /**
   * The differences in a run, by the number of the step. Each is a clause that begins with the
   * node.
   */
  public static SortedMap<Integer, String> differences(List<Simulation.Played> steps) {
    SortedMap<Integer, String> found = new TreeMap<>();
    for (Simulation.Played step : steps) {
      difference(step.transition())
          .or(() -> inHistory(step, steps.subList(0, step.number() - 1)))
          .ifPresent(text -> found.put(step.number(), step.transition().node() + " " + text));
    }
    return found;
  }

  /** What the paper does with the request of this step; empty for other inputs. */
  static Optional<RaftDecision> decision(Transition step) {
    HostedNode node = step.before();
    return Optional.ofNullable(step.input().message())
        .filter(message -> !message.type().isReply())
        .map(
            message ->
                new RaftRequest(
                        RequestKind.named(StepEvents.kind(message)).orElseThrow(),
                        message.from(),
                        message.term(),
                        message.position(),
                        terms(message.entries()))
                    .decisionOf(
                        new PeerState(
                            node.name(),
                            node.role(),
                            node.term(),
                            node.state().votedFor(),
                            "",
                            TermLog.of(terms(node.log())),
                            node.committed(),
                            node.nodes())))
        .filter(decision -> decision.rule() != RaftRule.REPEATED_VOTE);
  }

  private static List<Long> terms(List<ProgramEntry> entries) {
    return entries.stream().map(ProgramEntry::term).toList();
  }

  /** The first difference that one step shows by itself. */
  static Optional<String> difference(Transition step) {
    return inTerm(step)
        .or(
            () ->
                decision(step)
                    .flatMap(decision -> inReply(step, decision).or(() -> inLog(step, decision))))
        .or(() -> inVote(step))
        .or(() -> inCommit(step));
  }

  private static Optional<String> inTerm(Transition step) {
    HostedNode before = step.before();
    HostedNode after = step.after();
    ProgramMessage message = step.input().message();
    if (message == null) {
      boolean campaigns =
          after.term() > before.term()
              && after.role() != PeerRole.FOLLOWER
              && !step.messages().isEmpty();
      return when(
          step.input().kind() == ProgramInput.Kind.TIMEOUT && !campaigns,
          "timed out, but did not ask for votes as a candidate of a new term (Raft 5.2)");
    }
    if (message.term() > before.term()) {
      return when(
          after.term() != message.term() || after.role() != PeerRole.FOLLOWER,
          "saw the higher term "
              + message.term()
              + ", but did not become a follower of that term (Raft 5.1)");
    }
    boolean acted =
        step.won()
            || after.committed() > before.committed()
            || !after.state().memory().matchIndex().equals(before.state().memory().matchIndex());
    return when(
            message.type().isReply() && message.term() < before.term() && acted,
            "counted a reply of term "
                + message.term()
                + " although it was already in term "
                + before.term()
                + " (Raft 5.1)")
        .or(
            () ->
                when(
                    step.won() && !message.accepted(),
                    "became leader although the message granted no vote (Raft 5.2)"));
  }

  private static Optional<String> inReply(Transition step, RaftDecision decision) {
    boolean accepted = step.reply().filter(ProgramMessage::accepted).isPresent();
    boolean vote = step.received(ProgramMessage.Type.VOTE).isPresent();
    // The first stage needs no reply to a heartbeat.
    if (accepted == decision.accepted() || (!vote && step.reply().isEmpty())) {
      return Optional.empty();
    }
    String action =
        vote
            ? (accepted ? "voted" : "did not vote")
            : (accepted ? "accepted the request" : "refused the request");
    return Optional.of(
        action
            + " although "
            + (decision.rule() == RaftRule.OLDER_LOG ? "its log was newer: " : "")
            + decision.reason()
            + " ("
            + decision.rule().source()
            + ")");
  }

  private static Optional<String> inLog(Transition step, RaftDecision decision) {
    int kept = step.keptEntries();
    if (decision.accepted()
        && decision.rule() != RaftRule.CONFLICTING_ENTRIES
        && kept < step.before().log().size()) {
      return Optional.of(
          "removed "
              + TermLog.entries(kept + 1L, step.before().log().size())
              + " although no entry of the request conflicted with its log (Raft 5.3)");
    }
    List<ProgramEntry> log = step.after().log();
    return step.received(ProgramMessage.Type.APPEND)
        .filter(request -> decision.accepted())
        .flatMap(
            request ->
                when(
                        log.size() < request.lastIndex()
                            || !log.subList(
                                    (int) request.position().index(), (int) request.lastIndex())
                                .equals(request.entries()),
                        "did not store the request's entries directly after entry "
                            + request.position().index()
                            + " (Raft 5.3)")
                    .or(
                        () ->
                            when(
                                kept < log.size() && log.size() > request.lastIndex(),
                                "changed its log, but left entries after entry "
                                    + request.lastIndex()
                                    + ", the last one of the request (Raft 5.3)")));
  }

  private static Optional<String> inVote(Transition step) {
    String before = step.before().state().votedFor();
    String after = step.after().state().votedFor();
    if (step.before().term() == step.after().term() && !before.isEmpty() && !before.equals(after)) {
      return Optional.of(
          "forgot its vote for "
              + before
              + " although it was still in term "
              + step.after().term()
              + " (Raft 5.2)");
    }
    Optional<String> vote =
        step.input().kind() == ProgramInput.Kind.TIMEOUT ? Optional.of(step.node()) : step.vote();
    return vote.filter(candidate -> !candidate.equals(after))
        .map(
            candidate ->
                "did not save its vote for " + candidate + " in saved.votedFor (Raft Figure 2)");
  }

  private static Optional<String> inCommit(Transition step) {
    HostedNode node = step.after();
    long index = node.committed();
    if (index <= step.before().committed()) {
      return Optional.empty();
    }
    if (step.reply().filter(reply -> !reply.accepted()).isPresent()) {
      return Optional.of(
          "committed entry " + index + " although it refused the request (Raft Figure 2)");
    }
    if (node.leads() && index <= node.log().size()) {
      long term = node.log().get((int) index - 1).term();
      return when(
          term != node.term(),
          "committed entry "
              + index
              + " of term "
              + term
              + " by counting its copies, although a leader may do that only for its own term, "
              + node.term()
              + " (Raft 5.4.2)");
    }
    return step.received(ProgramMessage.Type.APPEND)
        .flatMap(
            request ->
                when(
                        index > request.leaderCommit(),
                        "committed entry "
                            + index
                            + " although leaderCommit was "
                            + request.leaderCommit()
                            + " (Raft Figure 2)")
                    .or(
                        () ->
                            when(
                                index > request.lastIndex(),
                                "committed entry "
                                    + index
                                    + " although the request confirmed its log only up to entry "
                                    + request.lastIndex()
                                    + " (Raft Figure 2)")));
  }

  /** Differences that show only together with earlier steps. */
  private static Optional<String> inHistory(
      Simulation.Played step, List<Simulation.Played> earlier) {
    Simulation.Sent sent = step.delivered();
    if (sent == null || !sent.message().accepted()) {
      return Optional.empty();
    }
    String peer = sent.name().from();
    Transition now = step.transition();
    if (sent.name().type() == ProgramMessage.Type.VOTE_REPLY) {
      return when(
          now.won()
              && earlier.stream().anyMatch(other -> other.transition().input().equals(now.input())),
          "counted the vote of " + peer + " twice (Raft 5.2)");
    }
    long match = now.after().state().memory().matchIndex().getOrDefault(peer, 0L);
    boolean raised = match > now.before().state().memory().matchIndex().getOrDefault(peer, 0L);
    return earlier
        .get(sent.step() - 1)
        .transition()
        .received(ProgramMessage.Type.APPEND)
        .filter(request -> raised && match > request.lastIndex())
        .map(
            request ->
                "set the matchIndex of "
                    + peer
                    + " to "
                    + match
                    + " although the answered request ended at entry "
                    + request.lastIndex()
                    + " (Raft 5.3)");
  }

  private static Optional<String> when(boolean differs, String clause) {
    return differs ? Optional.of(clause) : Optional.empty();
  }
}
