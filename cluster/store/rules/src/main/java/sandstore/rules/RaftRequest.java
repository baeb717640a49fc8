// SPDX-License-Identifier: Apache-2.0
package sandstore.rules;

import java.util.List;

/**
 * A request from one node to another.
 *
 * @param term the sender's term; for a pre-vote, the term that the sender would begin
 * @param position the end of a candidate's log, the entry before the new entries, or the last entry
 *     of a snapshot
 * @param entryTerms the term of each new entry; empty for requests without entries
 */
public record RaftRequest(
    RequestKind kind, String sender, long term, LogPosition position, List<Long> entryTerms) {
  /** The index of the last new entry; that of the position if there are none. */
  public long lastIndex() {
    return position.index() + entryTerms.size();
  }

  /** What a node in this state does with the request. */
  public RaftDecision decisionOf(PeerState receiver) {
    return switch (kind) {
      case PRE_VOTE -> VoteRules.onPreVote(receiver, this);
      case VOTE -> VoteRules.onVote(receiver, this);
      case TIMEOUT_NOW -> VoteRules.onTimeoutNow(receiver, this);
      case APPEND, HEARTBEAT -> AppendRules.onAppend(receiver, this);
      case SNAPSHOT -> AppendRules.onSnapshot(receiver, this);
    };
  }
}
