// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.paper;

/** The ways in which a step can differ from the paper. */
public enum PaperRule {
  IGNORED_TERM(Topic.TERMS, Severity.BROKEN, "5.1"),
  INVENTED_TERM(Topic.TERMS, Severity.BROKEN, "5.1"),
  OBEYED_OLD_TERM(Topic.TERMS, Severity.UNSAFE, "5.1"),
  NOTED_OLD_REPLY(Topic.TERMS, Severity.SUSPICIOUS, "5.1"),
  NO_ELECTION(Topic.TERMS, Severity.BROKEN, "5.2"),
  WRONG_ROLE(Topic.TERMS, Severity.BROKEN, "5.2"),
  STEPPED_DOWN(Topic.TERMS, Severity.SUSPICIOUS, "5.2"),
  KEPT_VOTE(Topic.TERMS, Severity.BROKEN, "Figure 2"),
  FORGOTTEN_VOTE(Topic.TERMS, Severity.UNSAFE, "5.2"),
  UNSAVED_VOTE(Topic.TERMS, Severity.UNSAFE, "Figure 2"),
  UNGRANTED_VOTE(Topic.TERMS, Severity.BROKEN, "Figure 2"),
  UNRECEIVED_VOTE(Topic.TERMS, Severity.SUSPICIOUS, "5.2"),
  EARLY_WIN(Topic.TERMS, Severity.UNSAFE, "5.2"),
  MISSED_WIN(Topic.TERMS, Severity.BROKEN, "5.2"),
  ACCEPTED_OLD_TERM(Topic.TERMS, Severity.UNSAFE, "5.1"),
  SECOND_VOTE(Topic.TERMS, Severity.UNSAFE, "5.2"),
  REFUSED_VOTE(Topic.TERMS, Severity.BROKEN, "5.2"),
  WRONG_MESSAGE_TERM(Topic.TERMS, Severity.BROKEN, "Figure 2"),
  WRONG_LOG_END(Topic.TERMS, Severity.UNSAFE, "5.4.1"),
  CONTRADICTING_REPLIES(Topic.TERMS, Severity.BROKEN, "Figure 2"),
  WRONG_SENDER(Topic.TERMS, Severity.UNSAFE, "Figure 2"),
  SKIPPED_PEER(Topic.TERMS, Severity.BROKEN, "5.2"),
  UNREQUESTED_REPLY(Topic.TERMS, Severity.SUSPICIOUS, "Figure 2"),
  ACCEPTED_MISMATCH(Topic.LOGS, Severity.UNSAFE, "5.3"),
  REFUSED_MATCH(Topic.LOGS, Severity.BROKEN, "5.3"),
  REMOVED_ENTRIES(Topic.LOGS, Severity.UNSAFE, "5.3"),
  UNSTORED_ENTRIES(Topic.LOGS, Severity.UNSAFE, "5.3"),
  KEPT_CONFLICT(Topic.LOGS, Severity.UNSAFE, "5.3"),
  CHANGED_LOG(Topic.LOGS, Severity.UNSAFE, "5.3"),
  WRONG_PREVIOUS_ENTRY(Topic.LOGS, Severity.UNSAFE, "Figure 2"),
  WRONG_ENTRIES(Topic.LOGS, Severity.UNSAFE, "Figure 2"),
  HIGH_REPORTED_MATCH(Topic.LOGS, Severity.SUSPICIOUS, "5.3"),
  LOW_REPORTED_MATCH(Topic.LOGS, Severity.SLOW, "5.3"),
  UNCONFIRMED_MATCH(Topic.LOGS, Severity.UNSAFE, "5.3"),
  UNRESET_MATCH(Topic.LOGS, Severity.SUSPICIOUS, "Figure 2"),
  LOWERED_MATCH(Topic.LOGS, Severity.BROKEN, "Figure 2"),
  WRONG_NEXT_INDEX(Topic.LOGS, Severity.SLOW, "Figure 2"),
  FOREIGN_PREFIX(Topic.LOGS, Severity.UNSAFE, "thesis, lemma 5"),
  DISORDERED_TERMS(Topic.LOGS, Severity.UNSAFE, "thesis, lemmas 6 and 7"),
  VOTE_FOR_OLDER_LOG(Topic.COMMITS, Severity.UNSAFE, "5.4.1"),
  OMITTED_LOG_END(Topic.COMMITS, Severity.BROKEN, "5.4.1"),
  HIGH_LEADER_COMMIT(Topic.COMMITS, Severity.UNSAFE, "Figure 2"),
  UNCONFIRMED_COMMIT(Topic.COMMITS, Severity.UNSAFE, "5.3"),
  COMMIT_OF_OLD_TERM(Topic.COMMITS, Severity.UNSAFE, "5.4.2"),
  EARLY_FOLLOWER_COMMIT(Topic.COMMITS, Severity.UNSAFE, "Figure 2"),
  LATE_FOLLOWER_COMMIT(Topic.COMMITS, Severity.BROKEN, "Figure 2"),
  LOWERED_COMMIT(Topic.COMMITS, Severity.BROKEN, "Figure 2"),
  FAILED_PRE_VOTE(Topic.TERMS, Severity.SLOW, "thesis 9.6"),
  IGNORED_OLD_LEADER(Topic.TERMS, Severity.SLOW, "5.1"),
  NEEDLESS_REQUEST(Topic.TERMS, Severity.SLOW, "5.3"),
  NO_REPLY(Topic.LOGS, Severity.SLOW, "Figure 2"),
  USELESS_REFUSAL(Topic.LOGS, Severity.SLOW, "5.3"),
  NO_RETRY(Topic.LOGS, Severity.SLOW, "5.3"),
  IGNORED_SUCCESS(Topic.LOGS, Severity.SLOW, "Figure 2"),
  UNSENT_ENTRIES(Topic.LOGS, Severity.SLOW, "Figure 2"),
  LATE_LEADER_COMMIT(Topic.COMMITS, Severity.SLOW, "Figure 2"),
  LOW_LEADER_COMMIT(Topic.COMMITS, Severity.SLOW, "Figure 2");

  /** The parts of Raft, in the order in which the learner writes them. */
  public enum Topic {
    TERMS,
    LOGS,
    COMMITS
  }

  /** How much a difference says about the program. */
  public enum Severity {
    /** The step breaks a rule on which the proof of Raft's safety rests (thesis, appendix B). */
    UNSAFE,
    /** The step breaks another rule of Figure 2. */
    BROKEN,
    /** The step is wrong if the program's own fields have their usual meaning. */
    SUSPICIOUS,
    /**
     * The step can be legal and cannot lose data, but it can explain a crash or a lack of progress.
     */
    SLOW
  }

  private final Topic topic;
  private final Severity severity;
  private final String section;

  PaperRule(Topic topic, Severity severity, String section) {
    this.topic = topic;
    this.severity = severity;
    this.section = section;
  }

  public Topic topic() {
    return topic;
  }

  public Severity severity() {
    return severity;
  }

  /** Whether the difference is certain, so that a pass names it as a warning. */
  public boolean isWarning() {
    return severity == Severity.UNSAFE || severity == Severity.BROKEN;
  }

  String section() {
    return section;
  }
}
