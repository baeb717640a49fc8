// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import sandstore.ownraft.search.RunDirector.Tactic;

/**
 * A run on three nodes in which one quantity is large. Programs have thresholds, such as a window
 * of requests or a limit of retries, which short runs never reach. These runs need no seed, and
 * each ends with a check of progress.
 */
enum LargeRun {
  /** A candidate gets no reply in many elections. */
  LOST_ELECTIONS(RaftStage.ELECTION),
  /** A leader hears no node for many heartbeats. Then a rival of its term asks for its vote. */
  ISOLATED_LEADER(RaftStage.ELECTION),
  /** The nodes are in a high term. */
  HIGH_TERM(RaftStage.ELECTION),
  /** The logs differ in entries with high terms and ids. */
  HIGH_ENTRIES(RaftStage.REPLICATION),
  /** A follower misses many heartbeats and a write. */
  ISOLATED_FOLLOWER(RaftStage.REPLICATION),
  /** The requests for many writes are lost. */
  LOST_WRITES(RaftStage.REPLICATION),
  /** All nodes have the same long log. */
  EQUAL_LOGS(RaftStage.REPLICATION),
  /** A follower lacks many entries. */
  LAGGING_FOLLOWER(RaftStage.REPLICATION),
  /** A follower lacks more entries than a slow leader can copy during a search. */
  FAR_LAGGING_FOLLOWER(RaftStage.REPLICATION),
  /** A deposed leader must remove many entries. */
  LONG_CONFLICT(RaftStage.REPLICATION),
  /** Two logs differ in many entries, and each of these entries has a term of its own. */
  MANY_TERMS(RaftStage.REPLICATION),
  /** A leader commits many writes, one by one, while a follower gets none. */
  MANY_COMMITS(RaftStage.COMMIT),
  /** A leader that goes back by a whole term resends more committed entries than fit a request. */
  RESENT_COMMITS(RaftStage.COMMIT),
  /** The logs differ after many committed entries, in a high term. */
  HIGH_INDEX(RaftStage.COMMIT);

  /** Each count is just above a usual threshold. The more steps a run needs, the smaller it is. */
  private static final int FEW = 70;

  private static final int SOME = 130;
  static final int MANY = 260;
  private static final int VERY_MANY = 1_030;

  private static final Map<Integer, Integer> TO_NODE2 = Map.of(1, 0);
  private static final Map<Integer, Integer> TO_ALL = Map.of(1, 0, 2, 0);

  private final RaftStage stage;

  LargeRun(RaftStage stage) {
    this.stage = stage;
  }

  RaftStage stage() {
    return stage;
  }

  /**
   * The characters that a program may write until the check of progress ends without a verdict. A
   * step with the longest logs has about 20,000.
   */
  OptionalLong allowance() {
    return OptionalLong.of(
        switch (this) {
          case FAR_LAGGING_FOLLOWER -> 1 << 20;
          case HIGH_INDEX -> 2 << 20;
          default -> 24 << 20;
        });
  }

  /** The saved states before the run. The nodes of some runs are new. */
  RunStart start(ProgramTraits traits) {
    List<Past.Election> elections =
        switch (this) {
          case LOST_ELECTIONS, ISOLATED_LEADER, ISOLATED_FOLLOWER, LOST_WRITES, MANY_COMMITS ->
              List.of();
          case HIGH_TERM -> List.of(inHighTerm(0));
          case HIGH_ENTRIES -> diverging(inHighTerm(2));
          case EQUAL_LOGS -> List.of(won(0, 1, MANY, TO_ALL));
          case LAGGING_FOLLOWER -> List.of(won(0, 1, MANY, TO_NODE2));
          case FAR_LAGGING_FOLLOWER -> List.of(won(0, 1, VERY_MANY, TO_NODE2));
          case LONG_CONFLICT -> List.of(won(2, 1, VERY_MANY, Map.of()), won(0, 1, 2, TO_NODE2));
          case MANY_TERMS -> alternatingLeaders();
          case RESENT_COMMITS -> List.of(won(1, 0, traits.batch() + 3, Map.of(0, 1)));
          case HIGH_INDEX -> diverging(inHighTerm(VERY_MANY));
        };
    long lastId = this == HIGH_ENTRIES ? Past.HIGHEST_ID : 0;
    return new Past(3, traits.emptyEntry(), stage == RaftStage.COMMIT, lastId, elections).start();
  }

  private static Past.Election inHighTerm(int writes) {
    return new Past.Election(Past.HIGHEST_TERM, 0, List.of(1), writes, TO_ALL);
  }

  /** After the common entries, the third node has others than the first two. */
  private static List<Past.Election> diverging(Past.Election common) {
    return List.of(common, won(2, 1, 2, Map.of()), won(0, 1, 2, TO_NODE2));
  }

  private static Past.Election won(
      int leader, int voter, int writes, Map<Integer, Integer> copies) {
    return new Past.Election(1, leader, List.of(voter), writes, copies);
  }

  /** The second node elects the first and the third in turn, and gets no entry. */
  private static List<Past.Election> alternatingLeaders() {
    List<Past.Election> elections = new ArrayList<>();
    for (int i = 0; i < FEW; i++) {
      elections.add(won(2, 1, 1, Map.of()));
      elections.add(won(0, 1, 1, Map.of()));
    }
    elections.add(won(0, 1, 0, TO_NODE2));
    return elections;
  }

  /** Plays the faults of the run. */
  void play(RunDirector director) throws InterruptedException {
    switch (this) {
      case LOST_ELECTIONS -> {
        for (int i = 0; i < MANY; i++) {
          director.play(RaftMove.on(RaftMove.Kind.TIMEOUT, "node1"));
        }
        director.apply(Tactic.KILL, "node3", List.of());
      }
      case ISOLATED_LEADER -> {
        director.contest("node1", "node3", List.of("node2"));
        repeat(director, MANY, Tactic.HEARTBEAT, List.of());
        director.apply(Tactic.VOTE, "node3", List.of("node1"));
      }
      case ISOLATED_FOLLOWER -> {
        elect(director);
        repeat(director, MANY, Tactic.HEARTBEAT, List.of("node2"));
        director.apply(Tactic.PROPOSE, "node1", List.of());
      }
      case LOST_WRITES -> {
        elect(director);
        repeat(director, FEW, Tactic.PROPOSE, List.of());
      }
      case MANY_COMMITS -> {
        elect(director);
        for (int i = 0; i < SOME; i++) {
          director.apply(Tactic.PROPOSE, "node1", List.of());
          director.apply(Tactic.REPLICATE, "node1", List.of("node2"));
        }
      }
      case RESENT_COMMITS -> {
        director.apply(Tactic.ELECT, "node1", List.of("node3"));
        director.apply(Tactic.PROPOSE, "node1", List.of());
        director.apply(Tactic.REPLICATE, "node1", List.of("node2"));
      }
      default -> {} // the start has all faults
    }
  }

  private static void elect(RunDirector director) throws InterruptedException {
    director.apply(Tactic.ELECT, "node1", List.of("node2"));
  }

  private static void repeat(RunDirector director, int times, Tactic tactic, List<String> peers)
      throws InterruptedException {
    for (int i = 0; i < times; i++) {
      director.apply(tactic, "node1", peers);
    }
  }
}
