// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.search;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sandstore.ownraft.contract.ProgramEntry;
import sandstore.ownraft.contract.ProgramState;

/**
 * What a correct Raft has done before a run: a list of elections, each with what its winner wrote
 * and copied. The rules of the paper decide who votes and wins. So every list leads to states that
 * a correct Raft can reach, and a failure can be shrunk by leaving parts out.
 *
 * @param emptyEntry whether each leader begins with an empty entry
 * @param commits whether a leader commits what it has copied to a majority
 * @param lastId the id before that of the first write
 */
record Past(int nodes, boolean emptyEntry, boolean commits, long lastId, List<Election> elections) {
  /** Where the terms of a past begin at most. They fit the 32 bits of the skeletons. */
  static final int HIGHEST_TERM = 1_000_000;

  /** Where its ids begin at most. That leaves room for its writes. */
  static final long HIGHEST_ID = RunStart.MAX_ID - 10_000;

  /** A node that is further behind has timed out meanwhile. That keeps elections short. */
  private static final int MAX_TERM_GAP = 2;

  /**
   * One election. Nodes are places from 0.
   *
   * @param newTerms how far its term is above all earlier ones; 0 makes a rival of the last
   *     election
   * @param asked the nodes that get the request for a vote
   * @param missing for each node that hears the winner, the entries at the end that it does not get
   */
  record Election(
      int newTerms, int candidate, List<Integer> asked, int writes, Map<Integer, Integer> missing) {

    private Stream<Election> simpler() {
      Stream<Election> shorter =
          IntStream.of(0, writes / 2, writes - 1)
              .filter(fewer -> fewer >= 0 && fewer < writes)
              .distinct()
              .mapToObj(fewer -> new Election(newTerms, candidate, asked, fewer, missing));
      Stream<Election> earlier =
          Stream.of(new Election(1, candidate, asked, writes, missing))
              .filter(unused -> newTerms > 1);
      Stream<Election> fewerCopies =
          missing.keySet().stream()
              .map(node -> Maps.filterKeys(missing, other -> !other.equals(node)))
              .map(rest -> new Election(newTerms, candidate, asked, writes, new TreeMap<>(rest)));
      return Stream.of(shorter, earlier, fewerCopies).flatMap(Function.identity());
    }
  }

  /** The states after all elections, and after a crash of every node. */
  RunStart start() {
    List<ProgramState> states = new ArrayList<>(Collections.nCopies(nodes, ProgramState.INITIAL));
    long term = 0;
    long writes = lastId;
    Optional<RunStart.PastCommit> commit = Optional.empty();
    for (Election election : elections) {
      term = Math.max(term + election.newTerms(), states.get(election.candidate()).term() + 1);
      if (isWon(election, term, states)) {
        lead(election, writes, states);
        writes += election.writes();
        if (commits) {
          commit = commitOf(election.candidate(), states).map(Optional::of).orElse(commit);
        }
      }
    }
    for (int node = 0; node < nodes; node++) {
      if (states.get(node).term() < term - MAX_TERM_GAP) {
        states.set(node, state(term - MAX_TERM_GAP, RunStart.name(node), states.get(node).log()));
      }
    }
    return new RunStart(states, commit, () -> Lists.transform(simpler(), Past::start));
  }

  private boolean isWon(Election election, long term, List<ProgramState> states) {
    String name = RunStart.name(election.candidate());
    ProgramState candidate = state(term, name, states.get(election.candidate()).log());
    states.set(election.candidate(), candidate);
    int votes = 1;
    for (int node : election.asked()) {
      ProgramState voter = inTerm(states.get(node), term);
      boolean grants = voter.votedFor().isEmpty() && !candidate.end().isOlderThan(voter.end());
      states.set(node, grants ? state(term, name, voter.log()) : voter);
      votes += grants ? 1 : 0;
    }
    return 2 * votes > nodes;
  }

  private void lead(Election election, long earlierWrites, List<ProgramState> states) {
    ProgramState leader = states.get(election.candidate());
    List<ProgramEntry> log = new ArrayList<>(leader.log());
    for (int i = emptyEntry ? 0 : 1; i <= election.writes(); i++) {
      log.add(new ProgramEntry(leader.term(), i == 0 ? ProgramEntry.NO_OP : earlierWrites + i));
    }
    states.set(election.candidate(), state(leader.term(), leader.votedFor(), log));
    election
        .missing()
        .forEach((node, missing) -> {
          ProgramState follower = inTerm(states.get(node), leader.term());
          int end = log.size() - missing;
          states.set(
              node,
              end > ProgramEntry.commonPrefix(log, follower.log())
                  ? state(follower.term(), follower.votedFor(), log.subList(0, end))
                  : follower);
        });
  }

  /** The last entry of the leader's own term that a majority has. */
  private Optional<RunStart.PastCommit> commitOf(int leader, List<ProgramState> states) {
    ProgramState own = states.get(leader);
    int[] copied =
        states.stream()
            .mapToInt(state -> ProgramEntry.commonPrefix(own.log(), state.log()))
            .sorted()
            .toArray();
    int index = copied[(nodes - 1) / 2];
    return Optional.of(new RunStart.PastCommit(index, RunStart.name(leader), own.term()))
        .filter(unused -> own.termAt(index) == own.term());
  }

  private static ProgramState inTerm(ProgramState state, long term) {
    return state.term() == term ? state : state(term, "", state.log());
  }

  private static ProgramState state(long term, String vote, List<ProgramEntry> log) {
    return new ProgramState(term, vote, List.copyOf(log), ProgramState.Memory.EMPTY);
  }

  /** Each leaves out something, and the largest cuts come first. */
  private List<Past> simpler() {
    List<Past> all = new ArrayList<>();
    if (elections.size() > 1) {
      all.add(new Past(nodes, emptyEntry, false, lastId, List.of()));
    }
    if (commits) {
      all.add(new Past(nodes, emptyEntry, false, lastId, elections));
    }
    if (lastId > 0) {
      all.add(new Past(nodes, emptyEntry, commits, 0, elections));
    }
    IntStream.range(0, elections.size()).forEach(i -> all.add(replacing(i, List.of())));
    IntStream.range(0, elections.size())
        .forEach(i ->
            elections.get(i).simpler().forEach(other -> all.add(replacing(i, List.of(other)))));
    return all;
  }

  /** This past with any number of elections in place of one. */
  Past replacing(int place, List<Election> others) {
    List<Election> changed = new ArrayList<>(elections);
    changed.remove(place);
    changed.addAll(place, others);
    return new Past(nodes, emptyEntry, commits, lastId, changed);
  }
}
