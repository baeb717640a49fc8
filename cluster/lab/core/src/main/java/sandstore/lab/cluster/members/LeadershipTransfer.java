// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster.members;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.proto.Failure;
import sandstore.proto.LinkRule;
import sandstore.proto.TransferRequest;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.LinkEffects;
import sandstore.wire.NodeId;
import sandstore.wire.member.NodeAbilities;
import sandstore.wire.member.NodeAbility;
import sandstore.wire.member.NodeCondition;

/**
 * Makes a voter the leader. A leader accepts no writes during a transfer, and gives it up only
 * after an election timeout (Ongaro's thesis, section 3.10). So an attempt begins only if no known
 * fault prevents it, and the voter has caught up.
 */
record LeadershipTransfer(MembershipSteps steps, NodeId to) {
  /** The wait for one attempt. Attempts that the leader gives up also share this time. */
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(20);
  private static final int MAX_ATTEMPTS = 5;

  /** Returns when the view shows the new leader. */
  void run() throws InterruptedException {
    Duration blocked = Duration.ZERO;
    for (int i = 0; i < MAX_ATTEMPTS && blocked.compareTo(TIMEOUT) < 0 && !leads(view()); i++) {
      awaitCatchUp();
      long term = view().term();
      steps
          .leader()
          .send(
              "the transfer to " + to,
              stub -> {
                requirePossible();
                return stub.transfer(TransferRequest.newBuilder().setTo(to.name()).build());
              });
      if (steps.await(this::leads, TIMEOUT)) {
        return;
      }
      // Until a node leads, the transfer may still succeed.
      steps.awaitView(
          "the transfer to " + to + " has not finished", view -> view.leader().isPresent());
      if (view().term() == term) {
        blocked = blocked.plus(steps.stateFile().spec().timing().electionTimeout());
      }
    }
    if (!leads(view())) {
      requirePossible();
      throw failure(
          Failure.Code.TIMEOUT,
          view().heldMessages().held().isEmpty()
              ? "it may be unreachable, or lack entries"
              : "messages are held, and their delivery may still start its election");
    }
  }

  private void awaitCatchUp() throws InterruptedException {
    long committed = view().leader().map(NodeView::commitIndex).orElse(0L);
    boolean ready =
        steps.await(
            view ->
                obstacle(view).isPresent()
                    || (view.hasNode(to, node -> node.alive() && node.lastIndex() >= committed)
                        && !LinkEffects.blocks(linkFromLeader(view))),
            CATCH_UP_TIMEOUT);
    requirePossible();
    if (!ready) {
      throw failure(Failure.Code.TIMEOUT, "it has not caught up with the leader's log");
    }
  }

  private void requirePossible() {
    Optional<String> obstacle = obstacle(view());
    if (obstacle.isPresent()) {
      throw failure(Failure.Code.NO_LEADER, obstacle.get());
    }
  }

  /** The known fault or role that keeps a node from winning the election. */
  Optional<String> obstacle(ClusterView view) {
    List<NodeCondition> conditions = whyNoVote(view, to);
    if (!conditions.isEmpty()) {
      return Optional.of(conditions.get(0).describe(List.of(to)));
    }
    if (LinkEffects.blocks(linkFromLeader(view)) && view.abilities(to).has(NodeCondition.CUT_OFF)) {
      return Optional.of("the link from the leader to it is cut");
    }
    long limit = steps.stateFile().spec().timing().electionTimeout().toMillis();
    if (linkFromLeader(view).getDelayMillis() >= limit) {
      return Optional.of("the link from the leader to it is slower than the election timeout");
    }
    if (view.nodeFault(to).filter(fault -> fault.getDiskSlowMillis() >= limit).isPresent()) {
      return Optional.of("its disk is slower than the election timeout");
    }
    long votes =
        view.voters().stream()
            .filter(voter -> whyNoVote(view, voter).isEmpty() && view.connected(to, voter))
            .count();
    return view.voters().isEmpty() || votes >= view.majority()
        ? Optional.empty()
        : Optional.of("it needs %s votes, and can get %s".formatted(view.majority(), votes));
  }

  /** Leaves out a start, which ends by itself, and links, which depend on the candidate. */
  private static List<NodeCondition> whyNoVote(ClusterView view, NodeId node) {
    NodeAbilities abilities =
        view.abilities(node).without(NodeCondition.STARTING).without(NodeCondition.CUT_OFF);
    return abilities.votes() && abilities.has(NodeCondition.DISK_FAILING) // it cannot store a vote
        ? List.of(NodeCondition.DISK_FAILING)
        : abilities.whyNot(NodeAbility.VOTE);
  }

  private LinkRule linkFromLeader(ClusterView view) {
    return view.leader()
        .flatMap(leader -> view.rule(leader.id(), to))
        .orElse(LinkRule.getDefaultInstance());
  }

  private DefiniteFailure failure(Failure.Code code, String why) {
    return new DefiniteFailure(code, to + " did not become leader: " + why);
  }

  private boolean leads(ClusterView view) {
    return MembershipSteps.leads(view, to);
  }

  private ClusterView view() {
    return steps.feed().view();
  }
}
