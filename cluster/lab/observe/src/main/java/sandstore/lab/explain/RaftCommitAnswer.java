package sandstore.lab.explain;

import static sandstore.lab.explain.EventStory.by;

import java.util.ArrayList;
import java.util.List;
import sandstore.lab.eventtext.Decisions;
import sandstore.lab.view.NodeView;
import sandstore.rules.RaftRule;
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
    citeDecisions(story, leader, have);
    int needed = voters.size() / 2 + 1;
    String counted = entry.counted(have) + ", ";
    if (have.size() >= needed && term != leader.term()) {
      story.citeNewest(by(leader.id(), e -> e.hasRoleChanged()));
      String rule = "a leader counts copies only for entries of its own term, " + leader.term();
      return story.answer(
          counted
              + "which is a majority; but it is of term "
              + term
              + ", and "
              + rule
              + " ("
              + RaftRule.ENTRY_OF_EARLIER_TERM.source()
              + ")");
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
            : counted
                + needed
                + " are needed ("
                + RaftRule.TOO_FEW_COPIES.source()
                + "): "
                + String.join("; ", away));
  }

  /**
   * Cites the leader's latest count of copies if it still waits, and the latest refusal of each
   * node without the entry.
   */
  private static void citeDecisions(EventStory story, NodeView leader, List<NodeId> have) {
    for (NodeId node : story.view().nodes().keySet()) {
      story
          .newest(
              by(
                  node,
                  e ->
                      e.hasCommitAdvanced()
                          || e.hasEntriesAppended()
                          || e.getRuleApplied().getTerm() == leader.term()))
          .filter(at ->
              node.equals(leader.id())
                  ? Decisions.applies(at.event(), RaftRule.TOO_FEW_COPIES)
                      || Decisions.applies(at.event(), RaftRule.ENTRY_OF_EARLIER_TERM)
                      || Decisions.applies(at.event(), RaftRule.QUEUED_REPLY)
                      || Decisions.applies(at.event(), RaftRule.ABANDONED_REQUEST)
                  : !have.contains(node) && Decisions.isTurningPoint(at.event()))
          .ifPresent(story::cite);
    }
  }
}
