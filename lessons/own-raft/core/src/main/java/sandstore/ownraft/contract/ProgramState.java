// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.contract;

import com.google.common.collect.Comparators;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import sandstore.rules.LogPosition;
import sandstore.rules.PeerRole;

/**
 * The state of one node. Term, vote and log survive a restart.
 *
 * @param votedFor empty if the node has not voted in this term
 */
public record ProgramState(long term, String votedFor, List<ProgramEntry> log, Memory memory) {
  /** The state of a new node. */
  public static final ProgramState INITIAL = new ProgramState(0, "", List.of(), Memory.EMPTY);

  /**
   * The part that a restart clears.
   *
   * @param nextIndex by follower; like {@code matchIndex}, it is empty if the program does not use
   *     that name
   * @param votes the nodes in a list of that name, if the program has one
   * @param json the whole object, with the program's own fields
   */
  public record Memory(
      PeerRole role,
      long commitIndex,
      Map<String, Long> nextIndex,
      Map<String, Long> matchIndex,
      List<String> votes,
      String json) {
    /** The memory after a start. */
    public static final Memory EMPTY =
        new Memory(
            PeerRole.FOLLOWER,
            0,
            Map.of(),
            Map.of(),
            List.of(),
            "{\"role\":\"follower\",\"commitIndex\":0}");
  }

  /** The last entry of the log. */
  public LogPosition end() {
    return log.isEmpty()
        ? LogPosition.START
        : new LogPosition(log.size(), log.get(log.size() - 1).term());
  }

  /** The term of an entry; 0 for entry 0, and -1 if the log ends before it. */
  public long termAt(long index) {
    return index == 0 ? 0 : index > log.size() ? -1 : log.get((int) index - 1).term();
  }

  /** Whether the terms of the log never fall, and none is above the node's own. */
  public boolean hasOrderedTerms() {
    return end().term() <= term
        && Comparators.isInOrder(log, Comparator.comparingLong(ProgramEntry::term));
  }
}
