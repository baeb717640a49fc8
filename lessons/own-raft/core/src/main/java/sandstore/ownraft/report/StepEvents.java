// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.report;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import sandstore.ownraft.contract.HostedNode;
import sandstore.ownraft.contract.ProgramEntry;
import sandstore.ownraft.contract.ProgramInput;
import sandstore.ownraft.contract.ProgramMessage;
import sandstore.ownraft.contract.ProgramState;
import sandstore.ownraft.contract.Transition;
import sandstore.ownraft.paper.PaperComparison;
import sandstore.proto.EntrySummary;
import sandstore.proto.Event;
import sandstore.proto.NodeState;
import sandstore.proto.ReplicatorMoved;
import sandstore.proto.Role;
import sandstore.proto.RpcDetail;
import sandstore.proto.RuleApplied;
import sandstore.proto.TermRun;
import sandstore.rules.RaftDecision;
import sandstore.rules.RequestKind;
import sandstore.wire.events.EntrySummaries;

/**
 * Turns the steps of a program into the events that a Raft node reports. Pure.
 *
 * @param summaries says what an entry holds
 */
public record StepEvents(Function<ProgramEntry, EntrySummary> summaries) {
  private static final int MAX_SUMMARIES = 20;

  /** The rule of a decision for which the lab does not know the program's reason. */
  private static final String OWN_RULE = "own-raft";

  /**
   * The changes of term, vote, role, log and commit index. {@code forced} means that a command
   * caused the timeout.
   */
  public List<Event.Builder> changes(Transition step, boolean forced) {
    List<Event.Builder> events = new ArrayList<>();
    Supplier<Event.Builder> next =
        () -> {
          Event.Builder event = Event.newBuilder();
          events.add(event);
          return event;
        };
    addElection(step, forced, next);
    List<ProgramEntry> before = step.before().log();
    List<ProgramEntry> after = step.after().log();
    int kept = step.keptEntries();
    if (kept < before.size()) {
      List<ProgramEntry> removed = before.subList(kept, before.size());
      next.get()
          .setEntriesTruncated(
              EntrySummaries.truncated(summariesOf(removed))
                  .setFirst(kept + 1L)
                  .setLast(before.size())
                  .addAllTerms(terms(kept, removed)));
    }
    if (kept < after.size()) {
      events.add(appended(kept, after.subList(kept, after.size())));
    }
    List<ReplicatorMoved> known = replicators(step.before());
    replicators(step.after()).stream()
        .filter(now -> !known.contains(now))
        .forEach(now -> next.get().setReplicatorMoved(now));
    if (step.after().committed() > step.before().committed()) {
      next.get().getCommitAdvancedBuilder().setTo(step.after().committed());
    }
    return events;
  }

  /** Events that fill an empty log, and say what each entry holds. */
  List<Event.Builder> filling(List<ProgramEntry> log) {
    List<Event.Builder> events = new ArrayList<>();
    for (List<ProgramEntry> part : Lists.partition(log, MAX_SUMMARIES)) {
      events.add(appended(events.size() * MAX_SUMMARIES, part));
    }
    return events;
  }

  private Event.Builder appended(int previous, List<ProgramEntry> added) {
    return Event.newBuilder()
        .setEntriesAppended(
            EntrySummaries.appended(summariesOf(added))
                .setFirst(previous + 1L)
                .setLast(previous + (long) added.size())
                .addAllTerms(terms(previous, added)));
  }

  private static void addElection(Transition step, boolean forced, Supplier<Event.Builder> next) {
    HostedNode before = step.before();
    HostedNode after = step.after();
    long term = after.term();
    boolean newTerm = term != before.term();
    if (before.leads() && !after.leads()) {
      next.get()
          .getLeaderSteppedBuilder()
          .setTerm(before.term())
          .setTransfer(false)
          .setDeposed(newTerm)
          .setReason(newTerm ? "it saw term " + term : "its program changed the role");
    }
    if (newTerm) {
      next.get().getTermAdvancedBuilder().setTerm(term);
    }
    if (newTerm && step.input().kind() == ProgramInput.Kind.TIMEOUT) {
      next.get().getElectionStartedBuilder().setTerm(term).setForced(forced);
    }
    step.vote()
        .filter(candidate -> newTerm || !candidate.equals(before.state().votedFor()))
        .ifPresent(
            candidate -> next.get().getVoteCastBuilder().setTerm(term).setCandidate(candidate));
    if (newTerm || after.role() != before.role() || !after.leader().equals(before.leader())) {
      if (!after.leader().isEmpty()) {
        next.get().getLeaderElectedBuilder().setTerm(term).setLeader(after.leader());
      }
      next.get()
          .getRoleChangedBuilder()
          .setRole(Role.valueOf(after.role().name()))
          .setTerm(term)
          .setLeader(after.leader());
    }
  }

  private List<EntrySummary> summariesOf(List<ProgramEntry> entries) {
    return entries.stream().limit(MAX_SUMMARIES).map(summaries).toList();
  }

  /**
   * What the node did with the message of this step. It has the paper's reason only if the node did
   * what the paper says.
   *
   * @param kind of the request, also if the message is its reply
   * @param id of the request; 0 for a reply
   */
  public static Event.Builder decision(Transition step, String kind, long id) {
    ProgramMessage message = Objects.requireNonNull(step.input().message());
    Optional<RaftDecision> paper = PaperComparison.followedDecision(step);
    return Event.newBuilder()
        .setRuleApplied(
            RuleApplied.newBuilder()
                .setKind(kind)
                .setId(id)
                .setPeer(message.from())
                .setTerm(message.term())
                .setReply(message.type().isReply())
                .setAccepted(step.reply().orElse(message).accepted())
                .setRule(paper.map(decision -> decision.rule().id()).orElse(OWN_RULE))
                .setSentence(
                    paper
                        .map(decision -> decision.sentence(step.node()))
                        .orElseGet(() -> StepSentences.of(step))));
  }

  /** Fills in role, term, vote, log and voters. */
  public static NodeState.Builder describe(HostedNode node, NodeState.Builder state) {
    return state
        .setRole(Role.valueOf(node.role().name()))
        .setTerm(node.term())
        .setVotedFor(node.state().votedFor())
        .setLeader(node.leader())
        .setFirstIndex(1)
        .setLastIndex(node.log().size())
        .addAllTerms(terms(0, node.log()))
        .setCommitIndex(node.committed())
        .addAllVoters(node.nodes())
        .addAllReplicators(replicators(node));
  }

  /**
   * The name of a message in views and hold rules. An AppendEntries without entries is a heartbeat.
   */
  public static String kind(ProgramMessage message) {
    return message.type() == ProgramMessage.Type.APPEND && message.entries().isEmpty()
        ? RequestKind.HEARTBEAT.rpc()
        : message.type().toString();
  }

  /** The fields of a message that views and hold rules use. */
  public static RpcDetail detail(ProgramMessage message) {
    RpcDetail.Builder detail =
        RpcDetail.newBuilder()
            .setTerm(message.term())
            .setLastIndex(message.lastIndex())
            .setPreviousTerm(message.position().term());
    switch (message.type()) {
      case VOTE -> {}
      case VOTE_REPLY -> detail.setGranted(message.accepted());
      case APPEND_REPLY -> detail.setSuccess(message.accepted());
      case APPEND ->
          detail
              .setPreviousIndex(message.position().index())
              .setEntries(message.entries().size())
              .setCommitted(message.leaderCommit())
              .addAllTerms(terms(message.position().index(), message.entries()));
    }
    return detail.build();
  }

  private static List<ReplicatorMoved> replicators(HostedNode node) {
    ProgramState.Memory memory = node.state().memory();
    return memory.nextIndex().entrySet().stream()
        .filter(next -> node.leads() && memory.matchIndex().containsKey(next.getKey()))
        .map(next ->
            ReplicatorMoved.newBuilder()
                .setPeer(next.getKey())
                .setNext(next.getValue())
                .setMatch(memory.matchIndex().getOrDefault(next.getKey(), 0L))
                .build())
        .toList();
  }

  private static List<TermRun> terms(long previousIndex, List<ProgramEntry> entries) {
    return IntStream.range(0, entries.size())
        .filter(i -> i == 0 || entries.get(i).term() != entries.get(i - 1).term())
        .mapToObj(i ->
            TermRun.newBuilder()
                .setFirst(previousIndex + i + 1)
                .setTerm(entries.get(i).term())
                .build())
        .toList();
  }
}
