// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.paper;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sandstore.ownraft.contract.HostedNode;
import sandstore.ownraft.contract.ProgramMessage;
import sandstore.ownraft.contract.ProgramState;
import sandstore.ownraft.contract.Transition;

/** Compares matchIndex, nextIndex and commitIndex with what the node can know. */
record IndexComparison(ObservedStep observed, Transition step, StepDifferences found) {
  void compare() {
    ProgramState.Memory now = step.after().state().memory();
    long oldCommit = step.before().state().memory().commitIndex();
    Optional<ProgramMessage> request = step.received(ProgramMessage.Type.APPEND);
    if (step.after().leads()) {
      now.matchIndex().forEach(this::compareMatch);
      now.nextIndex().forEach(this::compareNext);
      if (step.won() && now.matchIndex().isEmpty()) {
        step.after().nodes().forEach(this::compareOwnMatch);
      }
      if (step.after().committed() > step.before().committed()) {
        compareLeaderCommit(now.commitIndex());
      }
    } else if (request.isPresent()) {
      compareFollowerCommit(request.get(), step.after().committed());
    } else if (now.commitIndex() > oldCommit) {
      found.add(
          PaperRule.EARLY_FOLLOWER_COMMIT,
          "committed entry "
              + now.commitIndex()
              + " although it neither led nor got an AppendEntries");
    }
    // By the paper's own formula, a late request can lower the index.
    if (now.commitIndex() < oldCommit
        && request
            .filter(
                late -> late.leaderCommit() > oldCommit && late.lastIndex() == now.commitIndex())
            .isEmpty()) {
      found.add(
          PaperRule.LOWERED_COMMIT,
          "lowered its commitIndex from %s to %s".formatted(oldCommit, now.commitIndex()));
    }
  }

  /** Of the two indexes for each follower, one begins at 0, whatever their names are. */
  private void compareOwnMatch(String peer) {
    Map<String, Long> numbers = OwnNumbers.about(peer, step.after());
    if (!peer.equals(step.node()) && numbers.size() > 1 && Collections.min(numbers.values()) > 0) {
      found.add(
          PaperRule.UNRESET_MATCH,
          "became leader with %s, but each election must reset its matchIndex to 0"
              .formatted(OwnNumbers.text(numbers)));
    }
  }

  private void compareMatch(String peer, long match) {
    long old = step.won() ? 0 : step.before().state().memory().matchIndex().getOrDefault(peer, 0L);
    if (match < old) {
      found.add(
          PaperRule.LOWERED_MATCH,
          "lowered the matchIndex of %s from %s to %s within one term".formatted(peer, old, match));
    } else if (match > old && match > observed.replies().confirmedBy(peer)) {
      found.add(
          PaperRule.UNCONFIRMED_MATCH,
          step.won()
              ? "became leader with matchIndex %s for %s, but each election must reset it to 0"
                  .formatted(match, peer)
              : "set the matchIndex of %s to %s although %s"
                  .formatted(peer, match, evidenceOf(peer)),
          observed.replyStep());
    }
  }

  private String evidenceOf(String peer) {
    ObservedStep origin = observed.origin();
    Optional<ProgramMessage> reply =
        step.received(ProgramMessage.Type.APPEND_REPLY)
            .filter(
                message -> message.from().equals(peer) && message.term() == step.after().term());
    if (origin == null || reply.isEmpty()) {
      return peer + " had not confirmed that entry in term " + step.after().term();
    }
    return reply.get().accepted()
        ? "the answered request ended at entry %s"
            .formatted(
                origin
                    .transition()
                    .received(ProgramMessage.Type.APPEND)
                    .map(ProgramMessage::lastIndex)
                    .orElse(0L))
        : "the reply was a refusal, which confirms no entry";
  }

  private void compareNext(String peer, long next) {
    int length = step.after().log().size();
    boolean changed =
        step.won() || next != step.before().state().memory().nextIndex().getOrDefault(peer, -1L);
    if (changed && (next < 1 || next > length + 1)) {
      found.add(
          PaperRule.WRONG_NEXT_INDEX,
          "set the nextIndex of %s to %s although %s"
              .formatted(
                  peer, next, next < 1 ? "indexes begin at 1" : "its log ended at entry " + length),
          observed.replyStep());
    }
  }

  private void compareLeaderCommit(long index) {
    HostedNode node = step.after();
    List<String> holders = observed.replies().holders(node, index);
    long term = node.state().termAt(index);
    if (index > node.log().size()) {
      found.add(
          PaperRule.UNCONFIRMED_COMMIT,
          "committed entry %s although its log ended at entry %s"
              .formatted(index, node.log().size()));
    } else if (holders.size() < node.majority()) {
      found.add(
          PaperRule.UNCONFIRMED_COMMIT,
          "committed entry %s although only %s had confirmed it in term %s; a majority of %s nodes is %s"
              .formatted(
                  index,
                  String.join(" and ", holders),
                  node.term(),
                  node.nodes().size(),
                  node.majority()));
    } else if (term != node.term() && holders.size() < node.nodes().size()) {
      found.add(
          PaperRule.COMMIT_OF_OLD_TERM,
          "committed entry %s of term %s by counting its copies, although a leader may do that only for its own term, %s"
              .formatted(index, term, node.term()));
    }
  }

  private void compareFollowerCommit(ProgramMessage request, long index) {
    boolean refused = step.reply().filter(reply -> !reply.accepted()).isPresent();
    long allowed = Math.min(request.leaderCommit(), request.lastIndex());
    if (index > step.before().committed() && (refused || index > allowed)) {
      found.add(
          PaperRule.EARLY_FOLLOWER_COMMIT,
          "committed entry "
              + index
              + " although "
              + (refused
                  ? "it refused the request"
                  : index > request.leaderCommit()
                      ? "leaderCommit was " + request.leaderCommit()
                      : "the request confirmed its log only up to entry " + request.lastIndex()));
    } else if (index < allowed && !refused && step.reply().isPresent()) {
      found.add(
          PaperRule.LATE_FOLLOWER_COMMIT,
          "did not commit entry %s although it accepted a request up to entry %s with leaderCommit %s"
              .formatted(allowed, request.lastIndex(), request.leaderCommit()));
    }
  }
}
