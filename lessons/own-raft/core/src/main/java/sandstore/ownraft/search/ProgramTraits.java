// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.search;

import java.util.List;
import java.util.stream.Stream;
import sandstore.ownraft.contract.RaftProgram;
import sandstore.ownraft.search.RunDirector.Tactic;

/**
 * What the search has found out about a program, so that its starts fit that program.
 *
 * @param restarts whether the program continues from its saved state. Only the last stage asks for
 *     that, so the earlier stages begin with new nodes until it does
 * @param emptyEntry whether a new leader appends an empty entry
 * @param batch the most entries that one request carries; 0 if no limit was found
 */
record ProgramTraits(boolean restarts, boolean emptyEntry, int batch) {
  /** Plays an election and a restart. */
  static ProgramTraits of(RaftProgram program, RaftStage stage) throws InterruptedException {
    Simulation run = new Simulation(program, RunStart.empty(3), RaftProperty.of(stage));
    RunDirector director = RunDirector.withoutBranches(run, new SearchGuide(stage));
    director.apply(Tactic.ELECT, "node1", List.of("node2"));
    boolean savesVotes =
        Stream.of("node1", "node2")
            .allMatch(node -> run.node(node).state().votedFor().equals("node1"));
    director.apply(Tactic.HEARTBEAT, "node1", List.of());
    boolean emptyEntry = !run.node("node1").log().isEmpty();
    if (stage.includes(RaftStage.REPLICATION)) {
      director.apply(Tactic.PROPOSE, "node1", List.of());
      director.apply(Tactic.REPLICATE, "node1", List.of("node2"));
    }
    director.apply(Tactic.RESTART, "node1", List.of());
    director.apply(Tactic.RESTART, "node2", List.of());
    return new ProgramTraits(
        stage == RaftStage.RESTART || (savesVotes && FailedRun.of(stage, run).isEmpty()),
        emptyEntry,
        0);
  }

  /** A run in which a leader begins to copy a long log to a new node. It shows limits up to 256. */
  Simulation copyLongLog(RaftProgram program, RaftStage stage) throws InterruptedException {
    Simulation run =
        new Simulation(program, LargeRun.LAGGING_FOLLOWER.start(this), RaftProperty.of(stage));
    RunDirector director = RunDirector.withoutBranches(run, new SearchGuide(stage));
    director.apply(Tactic.ELECT, "node1", List.of("node2"));
    // The first request that is accepted may be a short one, which only looks for the place.
    director.copyLog("node1", "node3", 1);
    director.copyLog(
        "node1", "node3", Math.min(run.longestLog(), run.node("node3").log().size() + 1));
    return run;
  }

  /** With the limit that a run of {@link #copyLongLog} has shown. */
  ProgramTraits withBatchOf(Simulation run) {
    int most =
        run.network().stream().mapToInt(sent -> sent.message().entries().size()).max().orElse(0);
    return new ProgramTraits(restarts, emptyEntry, most < LargeRun.MANY ? most : 0);
  }
}
