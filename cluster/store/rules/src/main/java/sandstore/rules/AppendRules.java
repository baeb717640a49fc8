// SPDX-License-Identifier: Apache-2.0
package sandstore.rules;

/**
 * Replication, as a follower sees it: which entries it takes, and which it removes (Raft 5.3 and
 * 7).
 */
final class AppendRules {
  private AppendRules() {}

  static RaftDecision onAppend(PeerState node, RaftRequest request) {
    String refusal = "refuses " + subject(request);
    if (request.term() < node.term()) {
      return TermRules.staleRequest(node, request, refusal);
    }
    // If two logs have the same term at one index, they are equal up to that index.
    LogPosition previous = request.position();
    long ownTerm = node.log().termAt(previous.index());
    String needs = "the request must follow " + previous + ", but ";
    if (previous.index() > node.log().lastIndex()) {
      return RaftDecision.no(
          RaftRule.MISSING_ENTRY,
          refusal,
          needs + "its log ends at entry " + node.log().lastIndex());
    }
    if (ownTerm != previous.term()) {
      return ownTerm == 0
          ? RaftDecision.no(
              RaftRule.COMPACTED_ENTRY,
              refusal,
              needs + "it has discarded that entry after a snapshot")
          : RaftDecision.no(
              RaftRule.DIFFERENT_ENTRY,
              refusal,
              needs + "its own entry " + previous.index() + " is of term " + ownTerm);
    }
    return onMatchingLog(node.log(), request);
  }

  private static RaftDecision onMatchingLog(TermLog log, RaftRequest request) {
    String acceptance = "accepts " + subject(request);
    long index = request.position().index();
    String match =
        index == 0
            ? "the request begins at the start of the log"
            : "both logs have " + request.position();
    if (request.entryTerms().isEmpty()) {
      return RaftDecision.yes(
          request.kind() == RequestKind.HEARTBEAT ? RaftRule.MATCHING_LOG : RaftRule.PROBE,
          acceptance,
          match);
    }
    for (long term : request.entryTerms()) {
      index++;
      if (index > log.lastIndex()) {
        return RaftDecision.yes(RaftRule.MATCHING_LOG, acceptance, match);
      }
      if (index > log.snapshot().index() && log.termAt(index) != term) {
        return RaftDecision.yes(
            RaftRule.CONFLICTING_ENTRIES,
            "removes its " + TermLog.entries(index, log.lastIndex()) + " and " + acceptance,
            "its own entry "
                + index
                + " is of term "
                + log.termAt(index)
                + ", and the leader's is of term "
                + term);
      }
    }
    // Only a conflict removes entries. Otherwise a delayed request could remove committed ones.
    return RaftDecision.yes(
        RaftRule.KNOWN_ENTRIES,
        acceptance + " and leaves its log unchanged",
        "it already has all entries up to " + index + ", with the same terms");
  }

  static RaftDecision onSnapshot(PeerState node, RaftRequest request) {
    String snapshot = "the snapshot from " + request.sender();
    if (request.term() < node.term()) {
      return TermRules.staleRequest(node, request, "refuses " + snapshot);
    }
    long own = node.log().snapshot().index();
    String compared =
        "that snapshot ends at "
            + request.position()
            + ", and "
            + (own == 0 ? "it has no snapshot of its own" : "its own at entry " + own);
    if (request.position().index() <= own) {
      return RaftDecision.yes(RaftRule.KNOWN_SNAPSHOT, "does not need " + snapshot, compared);
    }
    RaftDecision install =
        RaftDecision.yes(RaftRule.NEWER_SNAPSHOT, "installs " + snapshot, compared);
    return node.log().has(request.position())
        ? install.citing(
            "covered snapshot, JRaft's rule; in the paper, it would keep its state, because its log has that entry")
        : install;
  }

  /** A probe has no entries. It only asks whether the logs match at one position. */
  private static String subject(RaftRequest request) {
    String empty = request.kind() == RequestKind.HEARTBEAT ? "the heartbeat" : "the probe";
    return (request.entryTerms().isEmpty()
            ? empty
            : TermLog.entries(request.position().index() + 1, request.lastIndex()))
        + " from "
        + request.sender();
  }
}
