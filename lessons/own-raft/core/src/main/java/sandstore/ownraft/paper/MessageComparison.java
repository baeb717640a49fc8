// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.paper;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import sandstore.ownraft.contract.HostedNode;
import sandstore.ownraft.contract.ProgramEntry;
import sandstore.ownraft.contract.ProgramInput;
import sandstore.ownraft.contract.ProgramMessage;
import sandstore.ownraft.contract.Transition;
import sandstore.rules.LogPosition;

/** Compares each field of the messages that a step sends with the state of their sender. */
record MessageComparison(ObservedStep observed, Transition step, StepDifferences found) {
  void compare() {
    for (ProgramMessage sent : step.messages()) {
      if (sent.term() != step.after().term() && !observed.isPreVote(sent)) {
        found.add(
            PaperRule.WRONG_MESSAGE_TERM,
            "put term %s into its %s although it was in term %s"
                .formatted(sent.term(), sent.type(), step.after().term()));
      }
      switch (sent.type()) {
        case VOTE -> compareVoteRequest(sent);
        case APPEND -> compareAppendRequest(sent);
        case VOTE_REPLY, APPEND_REPLY -> compareReply(sent);
      }
    }
    if (step.input().kind() == ProgramInput.Kind.TIMEOUT && !step.messages().isEmpty()) {
      requireAllPeers(ProgramMessage.Type.VOTE, "timeout");
    } else if (step.input().kind() == ProgramInput.Kind.HEARTBEAT && step.after().leads()) {
      requireAllPeers(ProgramMessage.Type.APPEND, "heartbeat");
    }
  }

  private void requireAllPeers(ProgramMessage.Type type, String timer) {
    List<String> skipped = new ArrayList<>(step.after().nodes());
    skipped.remove(step.node());
    for (ProgramMessage sent : step.messages()) {
      if (sent.type() == type) {
        skipped.remove(sent.to());
      }
    }
    if (!skipped.isEmpty()) {
      found.add(
          PaperRule.SKIPPED_PEER,
          "sent no %s to %s at its %s".formatted(type, String.join(" and ", skipped), timer));
    }
  }

  private void compareVoteRequest(ProgramMessage sent) {
    LogPosition end = step.after().state().end();
    if (!sent.position().equals(end)) {
      // Until logs are compared, a candidate may send zeros.
      found.add(
          sent.position().equals(LogPosition.START)
              ? PaperRule.OMITTED_LOG_END
              : PaperRule.WRONG_LOG_END,
          "sent lastLogIndex %s and lastLogTerm %s although its log ended at %s"
              .formatted(sent.position().index(), sent.position().term(), end));
    }
  }

  private void compareAppendRequest(ProgramMessage sent) {
    HostedNode node = step.after();
    long previous = sent.position().index();
    if (!node.leads()) {
      found.add(PaperRule.WRONG_SENDER, "sent an AppendEntries although it was not the leader");
    }
    if (previous > node.log().size()) {
      found.add(
          PaperRule.WRONG_PREVIOUS_ENTRY,
          "sent prevLogIndex %s to %s although its log ended at entry %s"
              .formatted(previous, sent.to(), node.log().size()));
    } else if (node.state().termAt(previous) != sent.position().term()) {
      found.add(
          PaperRule.WRONG_PREVIOUS_ENTRY,
          "sent prevLogTerm %s to %s although its entry %s, the prevLogIndex, has term %s"
              .formatted(
                  sent.position().term(), sent.to(), previous, node.state().termAt(previous)));
    } else {
      int equal =
          ProgramEntry.commonPrefix(
              sent.entries(), node.log().subList((int) previous, node.log().size()));
      if (equal < sent.entries().size()) {
        found.add(
            PaperRule.WRONG_ENTRIES,
            "sent %s to %s as entry %s (prevLogIndex was %s), but its own log does not have it there"
                .formatted(sent.entries().get(equal), sent.to(), previous + equal + 1, previous));
      }
    }
    if (sent.leaderCommit() > node.committed()) {
      found.add(
          PaperRule.HIGH_LEADER_COMMIT,
          "sent leaderCommit %s although its commitIndex was %s"
              .formatted(sent.leaderCommit(), node.committed()));
    }
  }

  private void compareReply(ProgramMessage sent) {
    ProgramMessage request = step.input().message();
    if (request == null || request.type().isReply() || !sent.answers(request)) {
      found.add(
          PaperRule.UNREQUESTED_REPLY,
          "sent %s to %s without a request from it".formatted(sent.type(), sent.to()));
    } else if (sent.accepted() && !step.reply().orElseThrow().accepted()) {
      found.add(
          PaperRule.CONTRADICTING_REPLIES,
          "refused the request, but then also sent a reply that accepts it");
    } else if (sent.type() == ProgramMessage.Type.APPEND_REPLY && sent.accepted()) {
      compareReportedMatch(sent, request);
    }
  }

  /** The only number of a success says how far the logs match, whatever its name is. */
  private void compareReportedMatch(ProgramMessage sent, ProgramMessage request) {

    Map<String, Long> numbers =
        sent.matchIndex() >= 0 ? Map.of("matchIndex", sent.matchIndex()) : OwnNumbers.of(sent);
    // A field that the request also has is a copy, such as an id.
    if (numbers.size() != 1
        || request.json().contains('"' + numbers.keySet().iterator().next() + '"')) {
      return;
    }
    Map.Entry<String, Long> field = numbers.entrySet().iterator().next();
    long match = field.getValue() - (OwnNumbers.namesNextEntry(field.getKey()) ? 1 : 0);
    boolean high = match > observed.verifiedIndex();
    if (high || match < request.lastIndex()) {
      found.add(
          high ? PaperRule.HIGH_REPORTED_MATCH : PaperRule.LOW_REPORTED_MATCH,
          "replied with %s %s although the request ended at entry %s"
              .formatted(field.getKey(), field.getValue(), request.lastIndex()));
    }
  }
}
