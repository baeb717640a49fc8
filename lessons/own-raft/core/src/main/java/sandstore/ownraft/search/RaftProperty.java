// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.search;

import java.util.List;
import java.util.stream.Stream;

/**
 * What every correct Raft guarantees: the five properties of the paper's Figure 3, the definitions
 * that they rest on, and progress.
 */
public enum RaftProperty {
  ELECTION_SAFETY("Election Safety", "5.2", RaftStage.ELECTION),
  ELECTED_BY_MAJORITY("Election by a Majority", "5.2", RaftStage.ELECTION),
  MONOTONIC_TERMS("Monotonic Terms", "5.1", RaftStage.ELECTION),
  VALID_ENTRIES("Valid Entries", "5.3", RaftStage.REPLICATION),
  LEADER_APPEND_ONLY("Leader Append-Only", "5.3", RaftStage.REPLICATION),
  LOG_MATCHING("Log Matching", "5.3", RaftStage.REPLICATION),
  STATE_MACHINE_SAFETY("State Machine Safety", "5.4.3", RaftStage.COMMIT),
  LEADER_COMPLETENESS("Leader Completeness", "5.4", RaftStage.COMMIT),
  STORED_BY_MAJORITY("Commit on a Majority", "5.3", RaftStage.COMMIT),
  PROGRESS("Progress", "section 2", RaftStage.ELECTION),
  /** The program answers each input, and its answer is valid. */
  CONTRACT("The contract", "", RaftStage.ELECTION);

  /** A property that does not hold, with the facts that show it. */
  public record Violation(RaftProperty property, String facts) {
    @Override
    public String toString() {
      return property.title
          + (property == CONTRACT ? "" : " (Raft " + property.section + ")")
          + " is broken: "
          + facts;
    }
  }

  private final String title;
  private final String section;
  private final RaftStage firstStage;

  RaftProperty(String title, String section, RaftStage firstStage) {
    this.title = title;
    this.section = section;
    this.firstStage = firstStage;
  }

  /** Such as {@code Log Matching}. */
  public String title() {
    return title;
  }

  /** The properties that a run of this stage must have. */
  public static List<RaftProperty> of(RaftStage stage) {
    return Stream.of(values()).filter(property -> stage.includes(property.firstStage)).toList();
  }
}
