// SPDX-License-Identifier: Apache-2.0
package sandstore.rules;

import java.util.Locale;

/**
 * The names of the rules, and where each comes from. "Raft" is the paper, and "thesis" is Ongaro's
 * thesis (2014).
 */
public enum RaftRule {
  STALE_TERM("Raft 5.1"),
  HIGHER_TERM("Raft 5.1"),
  LATE_REPLY("Raft 5.1"),
  ONE_VOTE_PER_TERM("Raft 5.2"),
  OLDER_LOG("Raft 5.4.1"),
  UP_TO_DATE_LOG("Raft 5.4.1"),
  MAJORITY_OF_VOTES("Raft 5.2"),
  TOO_FEW_VOTES("Raft 5.2"),
  MISSING_ENTRY("Raft 5.3"),
  DIFFERENT_ENTRY("Raft 5.3"),
  MATCHING_LOG("Raft 5.3"),
  KNOWN_ENTRIES("Raft 5.5"),
  CONFLICTING_ENTRIES("Raft 5.3"),
  RETRY_EARLIER("Raft 5.3"),
  MAJORITY_OF_COPIES("Raft 5.3"),
  TOO_FEW_COPIES("Raft 5.3"),
  ENTRY_OF_EARLIER_TERM("Raft 5.4.2"),
  ALL_COMMITTED("Raft 5.3"),
  NEWER_SNAPSHOT("Raft 7"),

  // SOFAJRaft takes these from the thesis.
  PRE_VOTE("pre-vote, thesis 9.6"),
  PRE_VOTE_MAJORITY("pre-vote, thesis 9.6"),
  TOO_FEW_PRE_VOTES("pre-vote, thesis 9.6"),
  LEADER_LEASE("leader lease, thesis 4.2.3"),
  CHECK_QUORUM("check quorum, thesis 6.2"),
  LEADERSHIP_TRANSFER("leadership transfer, thesis 3.10"),

  // SOFAJRaft adds these.
  PROBE("probe, added by JRaft"),

  UNKNOWN_CANDIDATE("voter check, added by JRaft"),
  COMPACTED_ENTRY("compacted entry, added by JRaft"),
  BUSY("busy node, added by JRaft"),
  ERROR_REPLY("error reply, added by JRaft"),
  KNOWN_SNAPSHOT("known snapshot, added by JRaft"),
  LEADER_CONFLICT("leader conflict, added by JRaft"),

  // With these, SOFAJRaft contradicts Figure 2 of the paper.
  REPEATED_VOTE("repeated vote, added by JRaft; in the paper, it would refuse the older log"),
  IGNORED_TERM("ignored term, JRaft's rule; in the paper, it would become a follower in that term"),
  QUEUED_REPLY("queued reply, JRaft's rule; in the paper, it would handle the reply at once"),
  ABANDONED_REQUEST("abandoned request, JRaft's rule; in the paper, it would handle the reply"),

  // Sandstore adds these.
  PRE_VOTE_TIE("pre-vote tie, added by Sandstore"),
  HISTORY_CHECK("history check, added by Sandstore"),
  FENCING("fencing");

  private final String source;

  RaftRule(String source) {
    this.source = source;
  }

  /** Where to read about the rule, such as {@code Raft 5.4.1}. */
  public String source() {
    return source;
  }

  /** The name in events and in the drill, such as {@code older-log}. */
  public String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
