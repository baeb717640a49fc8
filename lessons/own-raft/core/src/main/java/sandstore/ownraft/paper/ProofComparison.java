// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.paper;

import java.util.List;
import sandstore.ownraft.contract.HostedNode;
import sandstore.ownraft.contract.ProgramEntry;
import sandstore.ownraft.contract.ProgramMessage;
import sandstore.ownraft.contract.Transition;

/**
 * Checks the lemmas about one log in the proof of Raft (thesis, appendix B). A step can break them
 * although it follows Figure 2, if its request was already wrong.
 */
record ProofComparison(ObservedStep observed, Transition step, StepDifferences found) {

  void compare() {
    List<ProgramEntry> log = step.after().log();
    if (step.keptEntries() == log.size()) {
      return;
    }
    ObservedStep origin = observed.origin();
    if (origin != null && step.received(ProgramMessage.Type.APPEND).isPresent()) {
      HostedNode leader = origin.transition().after();
      int common = ProgramEntry.commonPrefix(log, leader.log());
      if (common < log.size()) {
        found.add(
            PaperRule.FOREIGN_PREFIX,
            "stored entries of %s, but its entry %s is not in that leader's log"
                .formatted(leader.name(), common + 1));
      }
    }
    if (!step.after().state().hasOrderedTerms() && step.before().state().hasOrderedTerms()) {
      found.add(
          PaperRule.DISORDERED_TERMS,
          "stored an entry whose term is below that of the entry before it, or above the node's term "
              + step.after().term());
    }
  }
}
