// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.paper;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import sandstore.ownraft.contract.ContractReader;
import sandstore.ownraft.contract.HostedNode;
import sandstore.ownraft.contract.ProgramInput;
import sandstore.ownraft.contract.ProgramMessage;
import sandstore.ownraft.contract.ProgramState;
import sandstore.ownraft.contract.Transition;
import sandstore.rules.PeerRole;

/** Compares a step with the rules for terms, roles and elections. */
record TermComparison(ObservedStep observed, Transition step, StepDifferences found) {
  void compare() {
    ProgramMessage message = step.input().message();
    // A pre-vote names a term that has not begun.
    if (message != null && !observed.receivesPreVote()) {
      compareTerms(message);
    }
    if (step.input().kind() == ProgramInput.Kind.TIMEOUT
        ? !observed.startsPreVote()
        : winsPreVote()) {
      compareNewElection();
    } else {
      compareRole(message == null ? 0 : message.term());
      compareVote();
    }
    compareCount();
  }

  private boolean winsPreVote() {
    return observed.receivesPreVote()
        && step.received(ProgramMessage.Type.VOTE_REPLY).isPresent()
        && step.messages().stream().anyMatch(sent -> sent.type() == ProgramMessage.Type.VOTE);
  }

  private void compareTerms(ProgramMessage message) {
    HostedNode before = step.before();
    HostedNode after = step.after();
    if (message.term() > before.term()
        && (after.term() != message.term() || after.role() != PeerRole.FOLLOWER)) {
      found.add(
          PaperRule.IGNORED_TERM,
          "saw the higher term %s in the %s, but did not become a follower of that term"
              .formatted(message.term(), message.type()));
    }
    if (message.term() >= before.term()) {
      return;
    }
    ProgramState.Memory old = before.state().memory();
    ProgramState.Memory now = after.state().memory();
    if (now.role() != old.role()
        || now.commitIndex() != old.commitIndex()
        || (after.leads()
            && !(now.matchIndex().equals(old.matchIndex())
                && now.nextIndex().equals(old.nextIndex())))) {
      found.add(
          PaperRule.OBEYED_OLD_TERM,
          "%s of term %s although it was already in term %s"
              .formatted(
                  message.type().isReply() ? "counted a reply" : "obeyed a request",
                  message.term(),
                  before.term()));
    } else if (message.type().isReply() && after.role() != PeerRole.FOLLOWER && changesMemory()) {
      found.add(
          PaperRule.NOTED_OLD_REPLY,
          "changed its memory for a reply of term %s although it was already in term %s"
              .formatted(message.term(), before.term()));
    }
  }

  private boolean changesMemory() {
    String old = step.before().state().memory().json();
    String now = step.after().state().memory().json();
    return !old.equals(now) && !ContractReader.parse(old).equals(ContractReader.parse(now));
  }

  private void compareNewElection() {
    HostedNode after = step.after();
    if (after.term() <= step.before().term()
        || after.role() == PeerRole.FOLLOWER
        || step.messages().isEmpty()) {
      found.add(
          PaperRule.NO_ELECTION,
          (observed.receivesPreVote() ? "won its pre-vote" : "timed out")
              + ", but did not ask for votes as a candidate of a new term");
    } else {
      requireSavedVote(after.name());
    }
  }

  private void compareRole(long seenTerm) {
    HostedNode before = step.before();
    HostedNode after = step.after();
    if (after.term() != before.term() && after.term() != Math.max(before.term(), seenTerm)) {
      found.add(
          PaperRule.INVENTED_TERM,
          "went from term %s to term %s, but only an election or a message with a higher term changes the term"
              .formatted(before.term(), after.term()));
    } else if (step.heardLeader() && after.role() == PeerRole.CANDIDATE) {
      found.add(
          PaperRule.WRONG_ROLE, "heard the leader of its term, but did not become a follower");
    } else if (after.role() != before.role() && !observed.startsPreVote()) {
      if (after.role() == PeerRole.CANDIDATE) {
        found.add(PaperRule.WRONG_ROLE, "became a candidate without starting an election");
      } else if (after.leads() && before.role() == PeerRole.FOLLOWER) {
        found.add(PaperRule.WRONG_ROLE, "became leader although it was not a candidate");
      } else if (!after.leads()
          && after.term() == before.term()
          && !step.heardLeader()
          && !observed.inPreVote()) {
        found.add(
            PaperRule.STEPPED_DOWN,
            "became a follower although it saw neither a higher term nor a leader of its term");
      }
    }
  }

  private void compareVote() {
    String before = step.before().state().votedFor();
    String after = step.after().state().votedFor();
    boolean sameTerm = step.before().term() == step.after().term();
    Optional<String> granted = observed.receivesPreVote() ? Optional.empty() : step.vote();
    if (granted.isPresent()) {
      requireSavedVote(granted.get());
    } else if (after.equals(sameTerm ? before : "")
        || (!after.isEmpty() && after.equals(step.after().leader()))) {
      return; // a vote for the elected leader changes no election
    } else if (sameTerm && !before.isEmpty()) {
      found.add(
          PaperRule.FORGOTTEN_VOTE,
          "forgot its vote for %s although it was still in term %s"
              .formatted(before, step.after().term()));
    } else if (after.equals(before)) {
      found.add(
          PaperRule.KEPT_VOTE,
          "entered term %s, but still has its vote for %s from term %s"
              .formatted(step.after().term(), before, step.before().term()));
    } else {
      found.add(
          PaperRule.UNGRANTED_VOTE, "saved a vote for " + after + " although it granted none");
    }
  }

  private void requireSavedVote(String candidate) {
    if (!step.after().state().votedFor().equals(candidate)) {
      found.add(
          PaperRule.UNSAVED_VOTE, "did not save its vote for " + candidate + " in saved.votedFor");
    }
  }

  private void compareCount() {
    HostedNode node = step.after();
    Set<String> votes = observed.replies().votes();
    if (step.won() && votes.size() < node.majority()) {
      found.add(
          PaperRule.EARLY_WIN,
          wrongCount().map(text -> text + ", and ").orElse("") + "became leader with " + tally());
    } else if (node.role() == PeerRole.CANDIDATE && !observed.inPreVote()) {
      if (votes.size() >= node.majority()) {
        found.add(PaperRule.MISSED_WIN, "did not become leader with " + tally());
      }
      List<String> counted = node.state().memory().votes();
      if (!votes.containsAll(counted)) {
        found.add(
            PaperRule.UNRECEIVED_VOTE,
            "has %s in memory.votes, but has received only %s".formatted(counted, tally()));
      } else if (counted.size() > votes.size()) {
        found.add(PaperRule.UNRECEIVED_VOTE, "has a vote twice in memory.votes: " + counted);
      }
    }
  }

  private Optional<String> wrongCount() {
    return step.received(ProgramMessage.Type.VOTE_REPLY)
        .map(reply ->
            !reply.accepted()
                ? "got a refusal"
                : observed.receivesPreVote()
                    ? "counted a pre-vote as a vote"
                    : observed.earlierReplies().votes().contains(reply.from())
                        ? "counted the vote of " + reply.from() + " twice"
                        : null);
  }

  private String tally() {
    Set<String> votes = new TreeSet<>(observed.replies().votes());
    return "%s of %s votes in term %s%s"
        .formatted(
            votes.size(),
            step.after().nodes().size(),
            step.after().term(),
            votes.isEmpty() ? "" : ", from " + String.join(" and ", votes));
  }
}
