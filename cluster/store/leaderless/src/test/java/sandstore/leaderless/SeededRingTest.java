// SPDX-License-Identifier: Apache-2.0
package sandstore.leaderless;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Multiset;
import com.google.common.collect.TreeMultiset;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sandstore.leaderless.SimulatedRing.Context;
import sandstore.leaderless.SimulatedRing.Host;
import sandstore.leaderless.SimulatedRing.HostMistake;
import sandstore.leaderless.SimulatedRing.Message;
import sandstore.proto.KeyVersions;
import sandstore.proto.QuorumSettings;
import sandstore.wire.NodeId;

/** Long random runs of five nodes, with lost, late and repeated messages, restarts and wipes. */
@Tag("slow")
final class SeededRingTest {
  private static final int STEPS = 1_500;
  private static final int MAX_SEEDS_FOR_A_MISTAKE = 400;
  private static final QuorumSettings SAFE =
      QuorumRules.defaults(5, 3).toBuilder().setVirtualNodes(2).setGraceMillis(20).build();

  /** What a client does in one step. */
  private interface Client {
    void request(SimulatedRing ring, Host via, Random random, int step);
  }

  private static SimulatedRing play(long seed, QuorumSettings settings, HostMistake mistake) {
    return play(seed, settings, mistake, SeededRingTest::request);
  }

  /** Copies of old messages wait in {@code late}, so that they can arrive after a purge. */
  private static SimulatedRing play(
      long seed, QuorumSettings settings, HostMistake mistake, Client client) {
    Random random = new Random(seed);
    SimulatedRing ring = new SimulatedRing(settings, mistake);
    List<Message> late = new ArrayList<>();
    for (int step = 0; step < STEPS; step++) {
      ring.nanos += 1_000_000;
      Host host = ring.hosts.get(random.nextInt(ring.hosts.size()));
      int choice = random.nextInt(1000);
      boolean calm = step / 150 % 2 == 1;
      if (choice < (calm ? 10 : 100)) {
        client.request(ring, host, random, step);
      } else if (choice < 110) {
        fault(ring, host, random, late);
      } else if (choice < 150) {
        List.<Runnable>of(host.node::handOff, host.node::compareTrees, host.node::sweepTombstones)
            .get(choice % 3)
            .run();
      } else if (calm && choice < 300) {
        host.suspected.clear();
        host.node.sweepTombstones();
      } else if (!ring.network.isEmpty()) {
        Message message = ring.network.remove(random.nextInt(ring.network.size()));
        if (message.request() && random.nextInt(10) == 0) {
          late.add(message);
        }
        (!calm && random.nextInt(8) == 0 ? message.timeOut() : message.deliver()).run();
      }
    }
    ring.network.addAll(late);
    ring.healAndCheck();
    return ring;
  }

  private static void request(SimulatedRing ring, Host via, Random random, int step) {
    String key = "/k" + random.nextInt(3);
    Host writer = ring.hosts.get(random.nextInt(ring.hosts.size()));
    String name = (random.nextBoolean() ? "delete" : "v") + step;
    ring.read(via, key, context -> ring.write(writer, key, name, context));
  }

  /** Most of these clients do not read first, so their writes pile up near a limit. */
  private static void largeRequest(SimulatedRing ring, Host via, Random random, int step) {
    String key = "/k" + random.nextInt(3);
    int near = random.nextInt(3) - 1;
    switch (random.nextInt(12)) {
      case 0 -> ring.write(via, key, "large" + step, (1 << 20) + near, Context.NONE);
      case 1 -> ring.write(via, key, "batched" + step, (256 << 10) + near, Context.NONE);
      case 2 ->
          ring.write(via, key, "far" + step, Context.NONE.withStrangers(step + "-", 16 + near));
      case 3 -> fillWithSiblings(ring, via, key, 200 + near, 0);
      case 4, 5 -> fillWithSiblings(ring, via, key, 3 + near, 1 << 20);
      default -> request(ring, via, random, step);
    }
  }

  /** Writes until the node should have so many siblings. It is cut off meanwhile. */
  private static void fillWithSiblings(
      SimulatedRing ring, Host via, String key, int count, int bytes) {
    int others = ring.network.size();
    int present =
        via.node.inspect(key).stream().mapToInt(KeyVersions::getVersionsCount).max().orElse(0);
    for (int i = present; i < count; i++) {
      ring.write(via, key, "v" + ring.nanos + "." + i, bytes, Context.NONE);
      while (ring.network.size() > others) {
        ring.network.removeLast().timeOut().run();
      }
    }
  }

  /** A second lost disk could take the last copy of an acknowledged write. */
  private static void fault(SimulatedRing ring, Host host, Random random, List<Message> late) {
    switch (random.nextInt(20)) {
      case 0 -> host.restart(false);
      case 1 -> host.restart(ring.hosts.stream().noneMatch(other -> other.wiped));
      case 2, 3 -> host.skewMillis = random.nextInt(200) - 100L;
      case 4, 5 -> host.suspected.add(NodeId.of(1 + (host.id.number() + random.nextInt(4)) % 5));
      default -> {
        if (!late.isEmpty()) {
          late.remove(random.nextInt(late.size())).deliver().run();
        }
      }
    }
  }

  private static void check(int seeds) {
    Multiset<String> happened = TreeMultiset.create();
    for (long seed = 1; seed <= seeds; seed++) {
      SimulatedRing ring = play(seed, SAFE, HostMistake.NONE);
      assertThat(ring.violations).as("seed %s", seed).isEmpty();
      happened.addAll(ring.happened);
    }
    assertThat(happened).contains("READ_REPAIR", "HANDOFF", "ANTI_ENTROPY", "PURGED");
  }

  @Test
  void theDefaultsLoseNothing() {
    check(Integer.getInteger("seeds", 30));
  }

  @Test
  void sizesNearEachLimitLoseNothingAndConverge() {
    checkNearLimits(Integer.getInteger("seeds", 3));
  }

  @Test
  @Tag("prove")
  void sizesNearEachLimitLoseNothingWithManySeeds() {
    checkNearLimits(40);
  }

  private static void checkNearLimits(int seeds) {
    Multiset<String> happened = TreeMultiset.create();
    QuorumSettings sloppy = SAFE.toBuilder().setSloppy(true).build();
    for (long seed = 1; seed <= seeds; seed++) {
      SimulatedRing ring = play(seed, SAFE, HostMistake.NONE, SeededRingTest::largeRequest);
      assertThat(ring.violations).as("seed %s", seed).isEmpty();
      happened.addAll(ring.happened);
    }
    for (long seed = 1; seed <= seeds / 4; seed++) {
      assertThat(play(seed, sloppy, HostMistake.NONE, SeededRingTest::largeRequest).violations)
          .as("sloppy, seed %s", seed)
          .allMatch(found -> found.startsWith("missing") || found.startsWith("returned"));
    }
    assertThat(happened.elementSet())
        .contains("too many bytes", "too many siblings", "sibling refused", "context refused");
  }

  /** The forwarding node must not take the refusal as proof that the write has not happened. */
  @Test
  void aDuplicateThatReachesARestartedReplicaCreatesNoSecondVersion() {
    SimulatedRing ring = new SimulatedRing(SAFE, HostMistake.NONE);
    List<NodeId> order = new HashRing(SAFE).preferenceList("/k");
    ring.write(ring.hosts.get(order.getLast().number() - 1), "/k", "v", SimulatedRing.Context.NONE);
    Message forward = ring.network.removeFirst();
    forward.deliver().run();
    ring.hosts.get(order.getFirst().number() - 1).restart(false);
    forward.deliver().run();
    ring.healAndCheck();
    assertThat(ring.happened.count("WRITE")).isEqualTo(1);
    assertThat(play(207, SAFE, HostMistake.NONE).violations).isEmpty();
  }

  @Test
  @Tag("prove")
  void theDefaultsLoseNothingWithManySeeds() {
    check(5_000);
  }

  private static void assertFound(String violation, QuorumSettings settings, HostMistake mistake) {
    assertThat(
            LongStream.rangeClosed(1, MAX_SEEDS_FOR_A_MISTAKE)
                .anyMatch(seed ->
                    play(seed, settings, mistake).violations.stream()
                        .anyMatch(found -> found.startsWith(violation))))
        .as("a run with %s", violation)
        .isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "ACKNOWLEDGES_BEFORE_FSYNC, missing",
    "REUSES_ITS_ACTOR_AFTER_A_WIPE, missing",
    "COUNTS_AT_ONCE_AFTER_A_WIPE, missing",
    "TAKES_OLD_MESSAGES_FOR_NEW, returned",
    "RUNS_A_DUPLICATE_AGAIN, returned"
  })
  void aPlantedMistakeIsFound(HostMistake mistake, String violation) {
    assertFound(violation, SAFE, mistake);
  }

  @Test
  void eachLossySettingDoesWhatItRisks() {
    assertFound("missing", SAFE.toBuilder().setSloppy(true).build(), HostMistake.NONE);
    assertFound(
        "missing",
        SAFE.toBuilder().setConflicts(QuorumSettings.Conflicts.LWW).build(),
        HostMistake.NONE);
    assertFound("returned", SAFE.toBuilder().setTimedTombstones(true).build(), HostMistake.NONE);
    assertFound("diverged", SAFE.toBuilder().setAntiEntropyOff(true).build(), HostMistake.NONE);
  }

  @Test
  void replicasConvergeWithEachRuleAndSloppyQuorums() {
    for (var rule :
        List.of(
            QuorumSettings.Conflicts.SIBLINGS,
            QuorumSettings.Conflicts.VECTORS,
            QuorumSettings.Conflicts.LWW)) {
      for (long seed = 1; seed <= Integer.getInteger("seeds", 10); seed++) {
        assertThat(
                play(
                        seed,
                        SAFE.toBuilder().setConflicts(rule).setSloppy(true).build(),
                        HostMistake.NONE)
                    .violations)
            .as("%s, seed %s", rule, seed)
            .noneMatch(found -> found.startsWith("diverged"));
      }
    }
  }
}
