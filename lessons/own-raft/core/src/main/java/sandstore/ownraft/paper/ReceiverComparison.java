// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.paper;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import sandstore.ownraft.contract.HostedNode;
import sandstore.ownraft.contract.ProgramEntry;
import sandstore.ownraft.contract.ProgramMessage;
import sandstore.ownraft.contract.ProgramState;
import sandstore.ownraft.contract.Transition;
import sandstore.rules.TermLog;

/** Compares a step with the rules for the receiver of a request, and for changes of a log. */
record ReceiverComparison(Transition step, StepDifferences found) {
  void compare() {
    step.received(ProgramMessage.Type.VOTE).ifPresent(this::compareVote);
    Optional<ProgramMessage> append = step.received(ProgramMessage.Type.APPEND);
    if (append.isPresent()) {
      compareAppend(append.get());
    } else {
      compareOwnEntries();
    }
  }

  private void compareVote(ProgramMessage request) {
    ProgramState state = step.before().state();
    String vote = request.term() == state.term() ? state.votedFor() : "";
    boolean stale = request.term() < state.term();
    boolean taken = !vote.isEmpty() && !vote.equals(request.from());
    boolean older = request.position().isOlderThan(state.end());
    if (step.vote().isEmpty()) {
      // The term's election is over if the node knows its leader.
      if (!stale && !taken && !older && step.after().leader().isEmpty()) {
        differs(PaperRule.REFUSED_VOTE, "did not vote although ");
      }
    } else if (stale || taken) {
      differs(stale ? PaperRule.ACCEPTED_OLD_TERM : PaperRule.SECOND_VOTE, "voted although ");
    } else if (older) {
      differs(PaperRule.VOTE_FOR_OLDER_LOG, "voted although its log was newer: ");
    }
  }

  private void differs(PaperRule rule, String action) {
    PaperComparison.decision(step)
        .ifPresent(decision -> found.add(rule, action + decision.reason()));
  }

  private void compareAppend(ProgramMessage request) {
    ProgramState state = step.before().state();
    long previous = request.position().index();
    boolean stale = request.term() < state.term();
    boolean matches = !stale && state.termAt(previous) == request.position().term();
    Optional<ProgramMessage> reply = step.reply();
    if (reply.isPresent() && reply.get().accepted() != matches) {
      if (matches) {
        differs(PaperRule.REFUSED_MATCH, "refused the request although ");
      } else {
        differs(
            stale ? PaperRule.ACCEPTED_OLD_TERM : PaperRule.ACCEPTED_MISMATCH,
            "accepted the request although ");
      }
    } else if (matches) {
      compareStoredEntries(request);
    } else if (!step.after().log().equals(state.log())) {
      boolean removesConflict =
          !stale
              && step.keptEntries() == step.after().log().size()
              && step.keptEntries() >= previous - 1;
      if (!removesConflict) {
        differs(PaperRule.CHANGED_LOG, "changed its log although ");
      }
    }
  }

  private void compareStoredEntries(ProgramMessage request) {
    List<ProgramEntry> old = step.before().log();
    List<ProgramEntry> log = step.after().log();
    int previous = (int) request.position().index();
    int last = (int) request.lastIndex();
    int agreed =
        previous + ProgramEntry.commonPrefix(old.subList(previous, old.size()), request.entries());
    boolean conflicts = agreed < Math.min(last, old.size());
    int kept = step.keptEntries();
    if (kept < (conflicts ? agreed : old.size())) {
      found.add(
          PaperRule.REMOVED_ENTRIES,
          "removed "
              + TermLog.entries(kept + 1L, old.size())
              + " although "
              + (conflicts
                  ? "the first conflict was at entry " + (agreed + 1)
                  : "no entry of the request conflicted with its log"));
    } else if (log.size() < last || !log.subList(previous, last).equals(request.entries())) {
      found.add(
          PaperRule.UNSTORED_ENTRIES,
          "did not store the request's entries directly after entry " + previous);
    } else if (kept < log.size() && log.size() > last) {
      found.add(
          PaperRule.KEPT_CONFLICT,
          "changed its log, but left entries after entry "
              + last
              + ", the last one of the request");
    }
  }

  /** Without a request, only a leader changes its log: it appends proposals and empty entries. */
  private void compareOwnEntries() {
    HostedNode node = step.after();
    int kept = step.keptEntries();
    List<ProgramEntry> added = node.log().subList(kept, node.log().size());
    long write = step.input().id();
    if (kept < step.before().log().size()) {
      found.add(
          PaperRule.CHANGED_LOG,
          "removed or changed "
              + TermLog.entries(kept + 1L, step.before().log().size())
              + " without an AppendEntries");
    } else if (write != 0
        && Collections.frequency(added, new ProgramEntry(node.term(), write)) != 1) {
      found.add(
          PaperRule.CHANGED_LOG,
          "did not append write %s exactly once, with its term %s".formatted(write, node.term()));
    }
    for (ProgramEntry entry : added) {
      if (!node.leads() || entry.term() != node.term()) {
        found.add(
            PaperRule.CHANGED_LOG, "appended " + entry + " although it did not lead that term");
      } else if (entry.id() != write && entry.id() != ProgramEntry.NO_OP) {
        found.add(
            PaperRule.CHANGED_LOG, "appended " + entry + " without such a proposal in this step");
      }
    }
  }
}
