// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.search;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import sandstore.ownraft.contract.HostedNode;
import sandstore.ownraft.contract.ProgramMessage;
import sandstore.ownraft.contract.Transition;
import sandstore.ownraft.paper.PaperRule;
import sandstore.ownraft.search.RunDirector.Tactic;
import sandstore.rules.PeerRole;

/**
 * The side branches that try to turn a step into a broken property. They follow the two halves of
 * the proof of Raft (thesis, appendix B): a term has one leader because each node votes once (lemma
 * 2), and a committed entry lasts because each majority has a node that stores it (lemmas 4 to 9).
 */
final class HarmSearch {
  private interface Branch {
    void play(RunDirector director) throws InterruptedException;
  }

  private final Simulation run;
  private final SearchGuide guide;
  private @Nullable Simulation failed;

  private HarmSearch(Simulation run, SearchGuide guide) {
    this.run = run;
    this.guide = guide;
  }

  /** Tries what the last step of the run may have made possible. Returns a branch that fails. */
  static Optional<Simulation> after(Simulation run, SearchGuide.Visit visit, SearchGuide guide)
      throws InterruptedException {
    HarmSearch search = new HarmSearch(run, guide);
    Transition step = run.lastStep().transition();
    if (visit.doubts().contains(PaperRule.Topic.TERMS)) {
      search.electTwoLeaders(step.after());
    }
    if (step.won()) {
      search.temptVoters(step.after());
    }
    if (visit.committed()) {
      search.electNodesWithoutCommit();
    }
    if (!visit.doubts().isEmpty()) {
      search.spreadLogs(step.after());
    }
    if (visit.rareReply()) {
      search.commitWithoutSender(step);
    }
    return Optional.ofNullable(search.failed);
  }

  private void attempt(Branch branch) throws InterruptedException {
    if (failed == null) {
      RunDirector director = RunDirector.withoutBranches(run.fork(), guide);
      branch.play(director);
      failed = director.run().violation().isPresent() ? director.run() : null;
    }
  }

  /** The election of the voter's term ends, and then each other node runs in that term. */
  private void electTwoLeaders(HostedNode voter) throws InterruptedException {
    for (HostedNode rival : run.nodes()) {
      if (rival.term() < voter.term() || isCandidate(rival, voter.term())) {
        attempt(branch -> {
          List<String> voters = others(rival.name(), voter.name());
          voters.add(0, voter.name());
          for (HostedNode first : run.nodes()) {
            for (String peer : voters) {
              if (!first.equals(rival)
                  && isCandidate(branch.run().node(first.name()), voter.term())) {
                branch.apply(Tactic.VOTE, first.name(), List.of(peer));
              }
            }
          }
          branch.raiseTerm(rival.name(), voter.term());
          branch.apply(Tactic.VOTE, rival.name(), voters);
        });
      }
    }
  }

  /** A vote must last for its term, whatever happens to the voter, so a rival asks again. */
  private void temptVoters(HostedNode winner) throws InterruptedException {
    Optional<HostedNode> rival =
        run.nodes().stream().filter(node -> isCandidate(node, winner.term())).findFirst();
    if (rival.isEmpty()) {
      return;
    }
    var search = new SecondVoteSearch(guide, winner, rival.get().name());
    // A follower's second vote is the easier failure to read, so the winner comes last.
    for (HostedNode voter :
        run.nodes().stream().sorted(Comparator.comparing(winner::equals)).toList()) {
      if (failed == null
          && run.lastStep().observed().replies().votes().contains(voter.name())
          && !rival.get().state().end().isOlderThan(voter.state().end())
          && guide.tempts(winner, voter)) {
        failed = search.tempt(run, voter.name()).orElse(null);
      }
    }
  }

  private static boolean isCandidate(HostedNode node, long term) {
    return node.role() == PeerRole.CANDIDATE && node.term() == term;
  }

  /** Each node that lacks the last committed entry asks all others for their votes. */
  private void electNodesWithoutCommit() throws InterruptedException {
    SafetyJudge.Commit commit = run.committed().get(run.committed().size() - 1);
    for (HostedNode node : run.nodes()) {
      if (!commit.isIn(node)) {
        attempt(branch -> branch.apply(Tactic.ELECT, node.name(), others(node.name())));
      }
    }
  }

  /**
   * A doubtful log or index does harm when a leader acts on it. Each leader commits with as few
   * other nodes as possible, and the node itself becomes leader and copies its log.
   */
  private void spreadLogs(HostedNode node) throws InterruptedException {
    if (!guide.stage().includes(RaftStage.REPLICATION)) {
      return;
    }
    for (HostedNode leader : run.nodes()) {
      if (leader.leads()) {
        attempt(branch -> {
          branch.deliver(ProgramMessage.Type.APPEND_REPLY, node.name(), leader.name());
          for (String peer : others(leader.name(), node.name())) {
            branch.apply(Tactic.REPLICATE, leader.name(), List.of(peer));
          }
          branch.apply(Tactic.HEARTBEAT, leader.name(), others(leader.name()));
        });
      }
    }
    attempt(branch -> {
      branch.apply(Tactic.ELECT, node.name(), others(node.name()));
      branch.apply(Tactic.PROPOSE, node.name(), List.of());
      branch.apply(Tactic.REPLICATE, node.name(), others(node.name()));
    });
  }

  /**
   * A leader may have learned too much from a reply, in a variable that the lab cannot read. So it
   * counts its copies while one is missing for a majority.
   */
  private void commitWithoutSender(Transition step) throws InterruptedException {
    HostedNode leader = step.after();
    String sender = Objects.requireNonNull(step.input().message()).from();
    if (!leader.leads()
        || leader.state().equals(step.before().state())
        || run.node(sender).log().equals(leader.log())) {
      return;
    }
    List<String> others = others(leader.name(), sender);
    attempt(branch -> {
      branch.apply(Tactic.REPLICATE, leader.name(), others.subList(1, leader.majority() - 1));
      // The first request of the term confirms few entries, but its reply makes the leader
      // count.
      for (Simulation.Sent sent : run.network()) {
        if (sent.name().type() == ProgramMessage.Type.APPEND
            && sent.message().term() == leader.term()
            && sent.name().to().equals(others.get(0))) {
          branch.play(RaftMove.deliver(sent.name()));
          branch.deliver(ProgramMessage.Type.APPEND_REPLY, others.get(0), leader.name());
          break;
        }
      }
    });
  }

  private List<String> others(String... nodes) {
    List<String> others = new ArrayList<>(run.names());
    others.removeAll(List.of(nodes));
    return others;
  }
}
