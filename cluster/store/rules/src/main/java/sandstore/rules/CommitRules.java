// SPDX-License-Identifier: Apache-2.0
package sandstore.rules;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Replication, as the leader sees it: when an entry is committed (Raft 5.3 and 5.4.2). */
public final class CommitRules {
  private CommitRules() {}

  /**
   * Handles the reply to a leader's request.
   *
   * @param matches for each node, the last entry that the leader knows to be on its disk; with this
   *     reply, and with the leader itself
   */
  public static RaftDecision onReply(PeerState node, RaftReply reply, Map<String, Long> matches) {
    RaftRequest request = reply.request();
    if (node.role() != PeerRole.LEADER || request.term() != node.term()) {
      return TermRules.lateReply(node, reply);
    }
    if (reply.isError()) {
      return TermRules.errorReply(reply);
    }
    if (reply.term() > node.term()) {
      return request.kind() == RequestKind.SNAPSHOT
          ? TermRules.ignoredTerm(
              reply, "it reads no term in the reply to a snapshot, and will try again")
          : TermRules.higherTerm(node, reply.sender(), reply.term());
    }
    if (request.kind() == RequestKind.TIMEOUT_NOW) {
      return RaftDecision.no(
          RaftRule.LEADERSHIP_TRANSFER,
          "remains the leader",
          reply.sender() + " has started no election");
    }
    if (!reply.accepted() && request.kind() == RequestKind.SNAPSHOT) {
      return TermRules.errorReply(reply);
    }
    if (!reply.accepted()) {
      return RaftDecision.no(
          RaftRule.RETRY_EARLIER,
          "goes back to an earlier entry for " + reply.sender(),
          reply.sender() + " does not have " + request.position());
    }
    if (request.entryTerms().isEmpty()) {
      return RaftDecision.yes(
          request.kind() == RequestKind.SNAPSHOT ? RaftRule.NEWER_SNAPSHOT : RaftRule.PROBE,
          "continues with entry " + (request.lastIndex() + 1) + " for " + reply.sender(),
          "their logs match up to " + request.position());
    }
    RaftDecision decision = commit(node, matches);
    return decision.rule() != RaftRule.MAJORITY_OF_COPIES
            && commit(node, withWholeLog(node, matches)).rule() == RaftRule.MAJORITY_OF_COPIES
        ? decision.adding("its own disk is still writing").citing("parallel write, thesis 10.2.1")
        : decision;
  }

  /** In the paper, a leader has an entry on its disk before it sends the entry. */
  static Map<String, Long> withWholeLog(PeerState leader, Map<String, Long> matches) {
    Map<String, Long> all = new HashMap<>(matches);
    all.put(leader.name(), leader.log().lastIndex());
    return all;
  }

  static RaftDecision commit(PeerState leader, Map<String, Long> matches) {
    long index = onMajority(leader, matches);
    long next = leader.commitIndex() + 1;
    if (next > leader.log().lastIndex()) {
      return RaftDecision.yes(
          RaftRule.ALL_COMMITTED,
          "has nothing more to commit",
          "its last entry, " + leader.commitIndex() + ", is already committed");
    }
    if (index < next) {
      return RaftDecision.yes(
          RaftRule.TOO_FEW_COPIES,
          "does not commit entry " + next + " yet",
          copies(leader, matches, next));
    }
    // A later leader could still replace an entry of an earlier term: see Figure 8 of the paper.
    if (leader.log().termAt(index) != leader.term()) {
      return RaftDecision.yes(
          RaftRule.ENTRY_OF_EARLIER_TERM,
          "does not commit entry " + index + " yet",
          "a majority has it, but the entry is of term "
              + leader.log().termAt(index)
              + ", and a leader counts copies only for its own term, "
              + leader.term());
    }
    return RaftDecision.yes(
        RaftRule.MAJORITY_OF_COPIES,
        "commits " + TermLog.entries(next, index),
        copies(leader, matches, index));
  }

  /** The highest index that a majority of the voters has, according to these matches. */
  public static long onMajority(PeerState leader, Map<String, Long> matches) {
    return leader.voters().stream()
        .map(voter -> matches.getOrDefault(voter, 0L))
        .sorted(Comparator.reverseOrder())
        .skip(leader.majority() - 1L)
        .findFirst()
        .orElse(0L);
  }

  private static String copies(PeerState leader, Map<String, Long> matches, long index) {
    List<String> holders =
        leader.voters().stream().filter(voter -> matches.getOrDefault(voter, 0L) >= index).toList();
    return "it knows of entry "
        + index
        + " on "
        + (holders.isEmpty() ? "no disk" : String.join(", ", holders))
        + ", and needs "
        + leader.majority()
        + " of "
        + leader.voters().size();
  }
}
