// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.search;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.PMap;
import org.pcollections.PSet;
import sandstore.ownraft.contract.HostedNode;
import sandstore.ownraft.contract.ProgramEntry;
import sandstore.ownraft.contract.ProgramMessage;
import sandstore.ownraft.contract.Transition;

/**
 * What a run has decided so far, and the safety properties on it. Immutable.
 *
 * @param leaders the first leader of each term
 * @param committed the entries that any node has committed, from index 1
 */
record SafetyJudge(
    PMap<Long, String> leaders, PSet<Vote> votes, List<Commit> committed, long proposals) {
  static SafetyJudge at(RunStart start) {
    List<Commit> commits = new ArrayList<>();
    for (ProgramEntry entry : start.committed()) {
      RunStart.PastCommit last = start.commit().orElseThrow();
      commits.add(new Commit(commits.size() + 1, entry, last.leader(), last.term()));
    }
    long proposals = start.entries().mapToLong(ProgramEntry::id).max().orElse(0);
    return new SafetyJudge(HashTreePMap.empty(), HashTreePSet.empty(), commits, proposals);
  }

  record Vote(long term, String voter, String candidate) {}

  /** An entry, with the node that committed it first and the term of that node. */
  record Commit(int index, ProgramEntry entry, String node, long term) {
    boolean isIn(HostedNode holder) {
      return holder.log().size() >= index && holder.log().get(index - 1).equals(entry);
    }

    @Override
    public String toString() {
      return "entry " + index + " (" + entry + "), which " + node + " has committed";
    }
  }

  SafetyJudge after(Transition step) {
    HostedNode node = step.after();
    PSet<Vote> allVotes = votes;
    for (ProgramMessage sent : step.messages()) {
      if (sent.type() == ProgramMessage.Type.VOTE_REPLY && sent.accepted()) {
        allVotes = allVotes.plus(new Vote(node.term(), node.name(), sent.to()));
      }
    }
    List<Commit> commits =
        node.committed() > committed.size() ? new ArrayList<>(committed) : committed;
    while (commits.size() < Math.min(node.committed(), node.log().size())) {
      commits.add(
          new Commit(commits.size() + 1, node.log().get(commits.size()), node.name(), node.term()));
    }
    boolean firstLeader = node.leads() && !leaders.containsKey(node.term());
    return new SafetyJudge(
        firstLeader ? leaders.plus(node.term(), node.name()) : leaders,
        allVotes,
        commits,
        Math.max(proposals, step.input().id()));
  }

  /** Most steps change nothing that a property depends on. */
  static boolean needsCheck(Transition step) {
    return step.won()
        || step.after().term() < step.before().term()
        || step.after().committed() != step.before().committed()
        || !step.after().log().equals(step.before().log());
  }

  /** Returns the facts that break the property. The judge and the nodes must include the step. */
  Optional<String> check(RaftProperty property, Transition step, Collection<HostedNode> nodes) {
    return switch (property) {
      case ELECTION_SAFETY -> secondLeader(step.after());
      case ELECTED_BY_MAJORITY -> step.won() ? tooFewVotes(step.after()) : Optional.empty();
      case MONOTONIC_TERMS -> lowerTerm(step);
      case VALID_ENTRIES ->
          step.after().log().stream()
              .filter(entry -> entry.id() > proposals)
              .findFirst()
              .map(entry ->
                  step.node()
                      + " has an entry with the id "
                      + entry.id()
                      + ", which no proposal had");
      case LEADER_APPEND_ONLY -> removalByLeader(step);
      case LOG_MATCHING -> differentPrefix(step.after(), nodes);
      case STATE_MACHINE_SAFETY -> differentCommit(step);
      case LEADER_COMPLETENESS -> incompleteLeader(nodes);
      case STORED_BY_MAJORITY -> tooFewCopies(nodes, step.after().majority());
      case PROGRESS, CONTRACT -> Optional.empty();
    };
  }

  private Optional<String> secondLeader(HostedNode node) {
    return Optional.ofNullable(leaders.get(node.term()))
        .filter(first -> node.leads() && !first.equals(node.name()))
        .map(first ->
            "both " + first + " and " + node.name() + " became leader of term " + node.term());
  }

  private Optional<String> tooFewVotes(HostedNode leader) {
    List<String> voters =
        leader.nodes().stream()
            .filter(voter ->
                voter.equals(leader.name())
                    || votes.contains(new Vote(leader.term(), voter, leader.name())))
            .toList();
    return voters.size() >= leader.majority()
        ? Optional.empty()
        : Optional.of(
            "%s leads term %s, but only %s voted for it in that term; it needs %s votes"
                .formatted(
                    leader.name(), leader.term(), String.join(" and ", voters), leader.majority()));
  }

  private static Optional<String> lowerTerm(Transition step) {
    return step.after().term() >= step.before().term()
        ? Optional.empty()
        : Optional.of(
            step.node()
                + " went back from term "
                + step.before().term()
                + " to term "
                + step.after().term());
  }

  private static Optional<String> removalByLeader(Transition step) {
    boolean removed = step.after().leads() && step.keptEntries() < step.before().log().size();
    return removed
        ? Optional.of(
            "the leader "
                + step.node()
                + " removed or changed its entry "
                + (step.keptEntries() + 1))
        : Optional.empty();
  }

  static Optional<String> differentPrefix(HostedNode node, Collection<HostedNode> nodes) {
    for (HostedNode other : nodes) {
      int common = ProgramEntry.commonPrefix(node.log(), other.log());
      for (int i = common; i < Math.min(node.log().size(), other.log().size()); i++) {
        if (node.log().get(i).term() == other.log().get(i).term()) {
          return Optional.of(
              "%1$s and %2$s both have an entry %3$s of term %4$s, but entry %5$s is %6$s on %1$s, and %7$s on %2$s"
                  .formatted(
                      node.name(),
                      other.name(),
                      i + 1,
                      node.log().get(i).term(),
                      common + 1,
                      node.log().get(common),
                      other.log().get(common)));
        }
      }
    }
    return Optional.empty();
  }

  private Optional<String> differentCommit(Transition step) {
    HostedNode node = step.after();
    if (step.keptEntries() < Math.min(step.before().committed(), step.before().log().size())) {
      return Optional.of(
          node.name()
              + " removed its entry "
              + (step.keptEntries() + 1)
              + ", which it had committed");
    }
    if (node.committed() > node.log().size()) {
      return Optional.of(
          node.name()
              + " committed entry "
              + node.committed()
              + ", but its log ends at entry "
              + node.log().size());
    }
    return committed.stream()
        .limit(node.committed())
        .filter(commit -> !commit.isIn(node))
        .findFirst()
        .map(commit ->
            node.name()
                + " committed "
                + node.log().get(commit.index() - 1)
                + " in place of "
                + commit);
  }

  /** A deposed leader may lack what a later term has committed. */
  private Optional<String> incompleteLeader(Collection<HostedNode> nodes) {
    for (HostedNode node : nodes) {
      for (Commit commit : node.leads() ? committed : List.<Commit>of()) {
        if (node.term() > commit.term() && !commit.isIn(node)) {
          return Optional.of(node.name() + " leads term " + node.term() + " without " + commit);
        }
      }
    }
    return Optional.empty();
  }

  private Optional<String> tooFewCopies(Collection<HostedNode> nodes, int majority) {
    for (Commit commit : committed) {
      int copies = 0;
      for (HostedNode node : nodes) {
        copies += commit.isIn(node) ? 1 : 0;
      }
      if (copies < majority) {
        return Optional.of(commit + ", is in only " + copies + " of " + nodes.size() + " logs");
      }
    }
    return Optional.empty();
  }
}
