package sandstore.lab.explain;

import static sandstore.lab.explain.EventStory.by;

import java.util.ArrayList;
import java.util.List;
import sandstore.lab.view.NodeView;
import sandstore.wire.NodeId;

/** Raft commits an entry when a majority has it and it is from the leader's term. */
final class RaftCommitAnswer {
  private RaftCommitAnswer() {}

  /** Explains an entry that the leader has in its log but has not reported as committed. */
  static Explanation explain(EntryHolders entry, NodeView leader) {
    EventStory story = entry.story();
    List<NodeId> voters = entry.voters();
    long term = entry.termAt(leader);
    List<NodeId> have = entry.holders(voters, term);
    entry.cite(have);
    int needed = voters.size() / 2 + 1;
    String counted = entry.counted(have) + ", ";
    if (have.size() >= needed && term != leader.term()) {
      story.citeNewest(by(leader.id(), e -> e.hasRoleChanged()));
      String rule = "a leader counts copies only for entries of its own term, " + leader.term();
      return story.answer(
          counted + "which is a majority; but it is of term " + term + ", and " + rule);
    }
    List<String> away = new ArrayList<>();
    for (NodeId voter : voters) {
      if (!have.contains(voter)) {
        away.add(voter + " " + entry.whyMissing(voter, leader.id()));
      }
    }
    return story.answer(
        have.size() >= needed
            ? counted + "which is a majority; " + entry.whyNotCounted(leader.id())
            : counted + needed + " are needed: " + String.join("; ", away));
  }
}
