// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.ownraft.paper.PaperRule;
import sandstore.ownraft.report.FailureCause;
import sandstore.ownraft.report.FailureText;
import sandstore.ownraft.search.FailedRun;
import sandstore.ownraft.search.RaftProperty;
import sandstore.ownraft.search.RaftSearch;
import sandstore.ownraft.search.RaftStage;
import sandstore.ownraft.search.RunScript;
import sandstore.ownraft.search.WriteTraffic;
import sandstore.rules.PeerRole;

/** Correct designs pass, and mistakes fail without luck. RaftMutantsTest tries more of both. */
class FairVerdictTest {
  private static final List<String> ELECTION =
      List.of(
          "stage commit on 3 nodes",
          "timeout node1",
          "deliver RequestVote node1 node2",
          "deliver RequestVoteReply node2 node1");

  private static final class NeverRenewsItsLease extends LeaseRaft {
    @Override
    void onAppendReply(Received reply) {
      int silence = counters.getOrDefault(reply.from(), 0);
      super.onAppendReply(reply);
      counters.put(reply.from(), silence);
    }
  }

  private static final class RepairsOnlyAtWrites extends PlainRaft {
    @Override
    void onHeartbeat() {
      for (String peer : peers) {
        int previous = nextIndex.get(peer) - 1;
        sendAppend(peer, previous, termAt(previous), List.of(), commitIndex);
      }
    }

    @Override
    void onProposal(long id) {
      super.onProposal(id);
      peers.forEach(this::replicate);
    }
  }

  private static final class ForgetsItsVoteInAPreVote extends PreVoteRaft {
    @Override
    void onAppend(Received request) {
      if (preVoting && request.term() == term && request.index() > log.size()) {
        votedFor = "";
      }
      super.onAppend(request);
    }
  }

  private static final class SkipsDistantFollowers extends BatchedRaft {
    @Override
    void replicate(String peer) {
      int previous = nextIndex.get(peer) - 1;
      if (log.size() - previous > 1_000) {
        sendAppend(peer, previous, termAt(previous), List.of(), commitIndex);
      } else {
        super.replicate(peer);
      }
    }
  }

  private static final class HasTermsOfSixteenBits extends PlainRaft {
    @Override
    void followHigherTerm(Received message) {
      super.followHigherTerm(message);
      term &= 0xffff;
    }
  }

  private static final class ForgetsItsVoteAfterItsLease extends LeaseRaft {
    @Override
    void onHeartbeat() {
      super.onHeartbeat();
      votedFor = role == PeerRole.LEADER ? votedFor : "";
    }
  }

  private static Optional<FailedRun> play(Callable<RaftSkeleton> instances, String... moves)
      throws InterruptedException {
    return RunScript.parse(Stream.concat(ELECTION.stream(), Stream.of(moves)).toList())
        .play(RaftSkeleton.program(instances));
  }

  private static Optional<FailedRun> search(
      Callable<RaftSkeleton> instances, RaftStage stage, long seed) throws Exception {
    try (RaftSearch search = new RaftSearch(() -> RaftSkeleton.program(instances))) {
      return search.search(stage, 2_000, seed, steps -> {}).failure();
    }
  }

  @Test
  void aLeaderMayStepDownJustAfterTheFaults() throws Exception {
    assertThat(play(LeaseRaft::new, "heartbeat node1", "heartbeat node1")).isEmpty();
  }

  @Test
  void aLeaderMustNotStepDownWithoutFaults() throws Exception {
    assertThat(
            search(NeverRenewsItsLease::new, RaftStage.REPLICATION, 1)
                .orElseThrow()
                .violation()
                .facts())
        .contains("stopped leading");
  }

  @ParameterizedTest
  @EnumSource
  void leasesAndStickyLeadersPass(RaftStage stage) throws Exception {
    assertThat(search(LeaseRaft::new, stage, 1)).isEmpty();
    assertThat(search(StickyRaft::new, stage, 1)).isEmpty();
  }

  @Test
  void heartbeatsAloneMustRepairALostWrite() throws Exception {
    assertThat(play(RepairsOnlyAtWrites::new, "propose node1").orElseThrow().violation().facts())
        .contains("never stores entry 1");
  }

  @Test
  void anEntryOfAnEarlierTermMayRemainUncommitted() throws Exception {
    assertThat(play(PlainRaft::new, "propose node1", "restart node1")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void aForgottenVoteElectsASecondLeader(int seed) throws Exception {
    assertThat(search(ForgetsItsVoteInAPreVote::new, RaftStage.ELECTION, seed))
        .map(failure -> failure.violation().property())
        .contains(RaftProperty.ELECTION_SAFETY);
  }

  @Test
  void aLargeLagAndAHighTermAreTriedAndSaved() throws Exception {
    for (Callable<RaftSkeleton> instances :
        List.<Callable<RaftSkeleton>>of(SkipsDistantFollowers::new, HasTermsOfSixteenBits::new)) {
      FailedRun failure = search(instances, RaftStage.REPLICATION, 1).orElseThrow();
      RunScript saved = RunScript.parse(new FailureText(failure).script());
      assertThat(saved.play(RaftSkeleton.program(instances)))
          .map(FailedRun::violation)
          .contains(failure.violation());
    }
  }

  @Test
  void aStepOfACorrectDesignIsNotTheFirstLead() throws Exception {
    FailedRun failure =
        search(ForgetsItsVoteAfterItsLease::new, RaftStage.ELECTION, 1).orElseThrow();
    assertThat(FailureCause.of(failure))
        .extracting(cause -> cause.difference().rule())
        .containsExactly(PaperRule.FORGOTTEN_VOTE, PaperRule.STEPPED_DOWN);
  }

  @Test
  void aWriteTakesARequestAndAReplyForEachFollower() throws Exception {
    for (Callable<RaftSkeleton> instances :
        List.<Callable<RaftSkeleton>>of(PlainRaft::new, OneEntryRaft::new, StickyRaft::new)) {
      try (RaftSearch search = new RaftSearch(() -> RaftSkeleton.program(instances))) {
        assertThat(search.traffic()).map(WriteTraffic::messages).contains(4.0);
      }
    }
  }
}
