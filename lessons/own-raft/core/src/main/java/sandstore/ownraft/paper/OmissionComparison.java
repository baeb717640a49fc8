// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.paper;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import sandstore.ownraft.contract.HostedNode;
import sandstore.ownraft.contract.ProgramMessage;
import sandstore.ownraft.contract.ProgramState;
import sandstore.ownraft.contract.Transition;

/**
 * Finds the work that a step leaves undone. A program may postpone it, so an omission matters only
 * in a cluster that has stopped making progress.
 */
record OmissionComparison(ObservedStep observed, Transition step, StepDifferences found) {
  void compare() {
    if (step.received(ProgramMessage.Type.APPEND).isPresent() && step.reply().isEmpty()) {
      if (step.heardLeader()) {
        found.add(PaperRule.NO_REPLY, "did not reply to the AppendEntries of its leader");
      } else {
        found.add(
            PaperRule.IGNORED_OLD_LEADER,
            "did not reply to a deposed leader, which therefore does not learn the new term");
      }
    }
    HostedNode node = step.after();
    if (observed.receivesPreVote()) {
      comparePreVote();
    }
    if (!node.leads()) {
      return;
    }
    ObservedStep origin = observed.origin();
    Optional<ProgramMessage> reply =
        step.received(ProgramMessage.Type.APPEND_REPLY)
            .filter(message -> message.term() == node.term());
    if (origin != null && reply.isPresent()) {
      origin
          .transition()
          .received(ProgramMessage.Type.APPEND)
          .ifPresent(request -> {
            if (reply.get().accepted()) {
              compareSuccess(request);
            } else {
              compareRefusal(request);
            }
          });
    }
    step.messages().stream()
        .filter(sent -> sent.type() == ProgramMessage.Type.APPEND)
        .forEach(this::compareRequest);
  }

  private void comparePreVote() {
    HostedNode node = step.after();
    ObservedStep origin = Objects.requireNonNull(observed.origin());
    HostedNode peer = origin.transition().after();
    Optional<ProgramMessage> reply = step.reply();
    if (step.received(ProgramMessage.Type.VOTE).isEmpty()) {
      if (peer.term() > node.term()
          && step.received(ProgramMessage.Type.VOTE_REPLY)
              .filter(refusal -> refusal.term() == peer.term())
              .isPresent()) {
        found.add(
            PaperRule.FAILED_PRE_VOTE,
            "did not learn the higher term " + peer.term() + " from the reply to its pre-vote");
      }
    } else if (peer.term() < node.term()) {
      if (reply.filter(sent -> sent.term() >= node.term()).isEmpty()) {
        found.add(
            PaperRule.FAILED_PRE_VOTE,
            "did not report its higher term " + node.term() + " to " + peer.name());
      }
    } else if (step.vote().isEmpty() && !peer.state().end().isOlderThan(node.state().end())) {
      found.add(
          PaperRule.FAILED_PRE_VOTE,
          "refused the pre-vote of " + peer.name() + ", whose term and log were up to date");
    }
  }

  private void compareRequest(ProgramMessage sent) {
    HostedNode node = step.after();
    if (sent.entries().isEmpty() && sent.lastIndex() < node.log().size()) {
      found.add(
          PaperRule.UNSENT_ENTRIES,
          "sent %s no entries after entry %s although its log ended at entry %s"
              .formatted(sent.to(), sent.lastIndex(), node.log().size()));
    } else if (sent.lastIndex() < node.log().size()
        && sent.lastIndex() <= observed.replies().confirmedBy(sent.to())) {
      found.add(
          PaperRule.UNSENT_ENTRIES,
          "sent %s only entries up to %s, which that node had already confirmed"
              .formatted(sent.to(), sent.lastIndex()));
    }
    if (sent.leaderCommit()
        < Math.min(step.before().committed(), observed.replies().confirmedBy(sent.to()))) {
      found.add(
          PaperRule.LOW_LEADER_COMMIT,
          "sent leaderCommit %s although its commitIndex was %s"
              .formatted(sent.leaderCommit(), node.committed()));
    }
    if (step.input().message() != null
        && !step.won()
        && node.committed() == step.before().committed()
        && observed.replies().confirmedBy(sent.to()) >= node.log().size()) {
      found.add(
          PaperRule.NEEDLESS_REQUEST,
          "reacted with another AppendEntries although " + sent.to() + " lacked no entry");
    }
  }

  private void compareSuccess(ProgramMessage request) {
    HostedNode node = step.after();
    String peer = request.to();
    long last = request.lastIndex();
    long match = node.state().memory().matchIndex().getOrDefault(peer, last);
    long next = node.state().memory().nextIndex().getOrDefault(peer, last + 1);
    if (match < last || next <= last) {
      found.add(
          PaperRule.IGNORED_SUCCESS,
          "has %s for %s although that node had just confirmed entry %s"
              .formatted(match < last ? "matchIndex " + match : "nextIndex " + next, peer, last));
    }
    List<String> holders = observed.replies().holders(node, last);
    if (last > node.committed()
        && node.state().termAt(last) == node.term()
        && holders.size() >= node.majority()) {
      found.add(
          PaperRule.LATE_LEADER_COMMIT,
          "did not commit entry %s of its own term although %s of %s nodes had confirmed it"
              .formatted(last, holders.size(), node.nodes().size()));
    }
  }

  private void compareRefusal(ProgramMessage request) {
    String peer = request.to();
    long refused = request.position().index();
    long retry =
        step.messages().stream()
            .filter(sent -> sent.type() == ProgramMessage.Type.APPEND && sent.to().equals(peer))
            .mapToLong(sent -> sent.position().index())
            .min()
            .orElse(step.after().state().memory().nextIndex().getOrDefault(peer, refused + 1) - 1);
    if (retry < refused) {
      return;
    }
    Map<String, Long> hints = uselessHints(refused);
    if (!hints.isEmpty()) {
      found.add(
          new PaperDifference(
              PaperRule.USELESS_REFUSAL,
              peer,
              "refused prevLogIndex %s, but its reply had %s, the end of its log, so %s did not go back to an earlier entry"
                  .formatted(refused, OwnNumbers.text(hints), step.node()),
              observed.replyStep()));
    } else {
      found.add(
          PaperRule.NO_RETRY,
          "did not go back to an earlier entry although %s had refused prevLogIndex %s"
              .formatted(peer, refused),
          observed.replyStep());
    }
  }

  /** The fields of a refusal that name the end of the log, if none names an earlier entry. */
  private Map<String, Long> uselessHints(long refused) {
    ProgramState follower = Objects.requireNonNull(observed.origin()).transition().after().state();
    int length = follower.log().size();
    Map<String, Long> hints = new TreeMap<>();
    int earlier = 0;
    for (var field : OwnNumbers.of(Objects.requireNonNull(step.input().message())).entrySet()) {
      long value = field.getValue();
      long previous = OwnNumbers.namesNextEntry(field.getKey()) ? value - 1 : value;
      if (previous >= refused && (value == length || value == length + 1)) {
        hints.put(field.getKey(), value);
      } else if (value > 0
          && value <= refused
          && (previous < value || value != follower.termAt(refused))) {
        earlier++;
      }
    }
    return earlier == 0 ? hints : Map.of();
  }
}
