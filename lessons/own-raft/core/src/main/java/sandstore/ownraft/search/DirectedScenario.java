// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.search;

import com.google.common.base.Splitter;
import java.util.List;
import java.util.Locale;

/**
 * A situation in which a known kind of mistake shows.
 *
 * @param tactics separated by commas; each has the number of the acting node, and then those of its
 *     peers
 */
record DirectedScenario(RaftStage stage, int nodes, String tactics) {
  static final List<DirectedScenario> ALL =
      List.of(
          // Two candidates ask the same voter.
          new DirectedScenario(RaftStage.ELECTION, 3, "timeout 1, timeout 3, vote 1 2, vote 3 2 1"),
          // A heartbeat arrives between the two requests.
          new DirectedScenario(
              RaftStage.ELECTION, 3, "timeout 1, timeout 3, vote 1 2, heartbeat 1 2, vote 3 2"),
          // Two candidates ask each other.
          new DirectedScenario(
              RaftStage.ELECTION, 3, "timeout 1, timeout 2, ask 1 2, ask 2 1, vote 1 2, vote 2 1"),
          // A vote arrives one term late.
          new DirectedScenario(
              RaftStage.ELECTION, 3, "timeout 1, ask 1 2, timeout 1, elect 3 2, elect 1 2"),
          // One vote is not enough, even twice or with a vote of the last term.
          new DirectedScenario(RaftStage.ELECTION, 5, "elect 1 2, elect 1 3"),
          // A candidate loses, and is then asked for its vote.
          new DirectedScenario(
              RaftStage.ELECTION,
              5,
              "timeout 1, timeout 4, timeout 5, vote 1 2 3, heartbeat 1 4 2, vote 5 4 2"),
          // A majority is enough for an election.
          new DirectedScenario(RaftStage.ELECTION, 3, "elect 1 2, kill 1"),
          // Of the two survivors, one has the higher term and the other has the newer log.
          new DirectedScenario(
              RaftStage.REPLICATION,
              3,
              "timeout 1, vote 1 2 3, timeout 3, propose 1, copy 1 2, kill 1"),
          // The same, but the survivor with the newer log still leads the earlier term.
          new DirectedScenario(
              RaftStage.REPLICATION, 3, "timeout 1, vote 1 2 3, timeout 3, propose 1, kill 2"),
          // A follower misses entries.
          new DirectedScenario(
              RaftStage.REPLICATION,
              3,
              "elect 1 2, propose 1, replicate 1 2, propose 1, replicate 1 2, elect 2 3, propose 2, replicate 2 3"),
          // An old leader has a different entry before the new one.
          new DirectedScenario(
              RaftStage.REPLICATION,
              3,
              "elect 1 2, propose 1, elect 2 3, propose 2, replicate 2 3, elect 3 2, propose 3, replicate 3 1"),
          // A leader loses entries that it has sent, and leads again with a shorter log.
          new DirectedScenario(
              RaftStage.REPLICATION,
              3,
              "elect 1 2, propose 1, propose 1, propose 1, elect 2 3, propose 2, replicate 2 1, elect 1 2"),
          // Of the two survivors, one has the longer log and the other has the newer one.
          new DirectedScenario(
              RaftStage.COMMIT,
              3,
              "elect 1 2, propose 1, propose 1, elect 2 3, propose 2, kill 3, elect 1 2"),
          // Requests and replies arrive after newer ones.
          new DirectedScenario(
              RaftStage.COMMIT,
              3,
              "elect 1 2, heartbeat 1 2, propose 1, replicate 1 2, propose 1, replicate 1 2, heartbeat 1 2 3"),
          // An old leader has the longer log, and then hears of a commit.
          new DirectedScenario(
              RaftStage.COMMIT,
              3,
              "elect 1 2, propose 1, propose 1, propose 1, elect 2 3, propose 2, replicate 2 3, heartbeat 2 1"),
          // A heartbeat of a later leader reaches a different log.
          new DirectedScenario(
              RaftStage.COMMIT,
              3,
              "elect 1 2, propose 1, elect 2 3, propose 2, replicate 2 3, heartbeat 2 3, elect 3 2, heartbeat 3 1"),
          // The logs differ only after a common part, and the leader goes back too far.
          new DirectedScenario(
              RaftStage.COMMIT,
              3,
              "elect 1 2, propose 1, replicate 1 2 3, propose 1, elect 2 3, propose 2, replicate 2 3, heartbeat 2 3, elect 3 2, heartbeat 3 1"
                  + ", duplicate 3 1".repeat(2)),

          // Figure 8 of the paper, on three nodes.
          new DirectedScenario(
              RaftStage.COMMIT,
              3,
              "elect 1 2, propose 1, elect 3 2, propose 3, elect 1 2, replicate 1 2, heartbeat 1 2"),
          // The same, but the leader already has an entry of its own term.
          new DirectedScenario(
              RaftStage.COMMIT,
              3,
              "elect 1 2, propose 1, elect 3 2, propose 3, elect 1 2, copy 1 2, propose 1"),
          // A deposed leader still sends entries.
          new DirectedScenario(
              RaftStage.COMMIT, 3, "elect 1 2, elect 3 2, propose 1, replicate 1 2"),
          // A leader loses entries and leads again. A reply from its first term is late, or was
          // counted.
          new DirectedScenario(
              RaftStage.COMMIT,
              5,
              "elect 1 2 3, propose 1, propose 1, replicate 1 2, elect 3 4 5, propose 3, copy 3 1, elect 1 3 4, propose 1, replicate 1 3, heartbeat 1"),
          // The same for a Raft whose leaders begin with an empty entry.
          new DirectedScenario(
              RaftStage.COMMIT,
              5,
              "elect 1 2 3, propose 1, replicate 1 2, elect 3 4 5, copy 3 1, elect 1 3 4, replicate 1 3"),
          // A voter restarts between two requests.
          new DirectedScenario(
              RaftStage.RESTART, 3, "timeout 1, timeout 3, vote 1 2, restart 2, vote 3 2"),
          // A leader restarts, and is asked for its vote.
          new DirectedScenario(
              RaftStage.RESTART, 3, "timeout 1, timeout 3, vote 1 2, restart 1, vote 3 1"),
          // The nodes with a committed entry restart.
          new DirectedScenario(
              RaftStage.RESTART,
              3,
              "elect 1 2, propose 1, replicate 1 2, restart 1, restart 2, elect 3 2"));

  void play(RunDirector director) throws InterruptedException {
    for (String tactic : Splitter.on(", ").split(tactics)) {
      List<String> words = Splitter.on(' ').splitToList(tactic);
      List<String> named = words.stream().skip(1).map(number -> "node" + number).toList();
      director.apply(
          RunDirector.Tactic.valueOf(words.get(0).toUpperCase(Locale.ROOT)),
          named.get(0),
          named.subList(1, named.size()));
      for (String node : named) {
        director.tryDelayedMessages(node);
      }
    }
  }
}
