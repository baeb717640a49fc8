// SPDX-License-Identifier: Apache-2.0
package sandstore.leaderless;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sandstore.LongForm;
import sandstore.TestSize;
import sandstore.leaderless.SimulatedRing.Context;
import sandstore.leaderless.SimulatedRing.Host;
import sandstore.leaderless.SimulatedRing.HostMistake;
import sandstore.leaderless.SimulatedRing.Message;
import sandstore.proto.GetValueRequest;
import sandstore.proto.KeyVersions;
import sandstore.proto.ListKeysRequest;
import sandstore.proto.ListKeysResponse;
import sandstore.proto.QuorumSettings;
import sandstore.proto.ReplicaAnswer;
import sandstore.proto.ReplicaTotals;

/** A limit refuses a new write, never a merge, and no key keeps a node from serving the others. */
@Tag("slow")
final class LargeKeysTest {
  private static final int MIB = 1 << 20;
  private static final QuorumSettings SAFE = QuorumRules.defaults(3, 3);

  private SimulatedRing ring = new SimulatedRing(SAFE, HostMistake.NONE);

  @AfterEach
  void noReadWasWrongAndNoMessageTooLarge() {
    assertThat(ring.violations).isEmpty();
  }

  private Host node(int number) {
    return ring.hosts.get(number - 1);
  }

  /** Writes siblings through a node that reaches no other. */
  private void writeAlone(Host host, String key, int count, int bytes) {
    for (int i = 0; i < count; i++) {
      ring.write(host, key, host.id + "-" + ring.nanos++, bytes, Context.NONE);
      while (!ring.network.isEmpty()) {
        ring.network.removeFirst().timeOut().run();
      }
    }
  }

  private void writeEverywhere(String key, String name, int bytes) {
    ring.write(node(1), key, name, bytes, Context.NONE);
    ring.deliverAll();
  }

  /** Delivers all messages, but those whose names contain the word time out. */
  private void deliverAllBut(String word) {
    while (!ring.network.isEmpty()) {
      Message message = ring.network.removeFirst();
      (message.name().contains(word) ? message.timeOut() : message.deliver()).run();
    }
  }

  private static int siblings(Host host, String key) {
    return host.node.inspect(key).stream()
        .filter(state -> state.getHintFor().isEmpty())
        .mapToInt(KeyVersions::getVersionsCount)
        .sum();
  }

  private static long hints(Host host) {
    return host.node.report().getTotals().getPeersList().stream()
        .mapToLong(ReplicaTotals.Peer::getHints)
        .sum();
  }

  private ReplicaAnswer get(Host via, GetValueRequest.Builder request) {
    List<ReplicaAnswer> answers = new ArrayList<>();
    via.node.get(request.build(), answers::add);
    ring.deliverAll();
    return answers.getFirst();
  }

  private ReplicaAnswer summaryFromAll(String key) {
    return get(node(1), GetValueRequest.newBuilder().setKey(key).setReads(3).setSummary(true));
  }

  /** Two replicas get two siblings of 1 MiB each, and no hints. */
  private void diverge(QuorumSettings.Builder settings) {
    ring.settings = settings.setHintsOff(true).build();
    writeAlone(node(2), "/big", 2, MIB);
    writeAlone(node(3), "/big", 2, MIB);
  }

  @Test
  void aWriteBeyondALimitIsRefusedAndChangesNothing() {
    writeAlone(node(1), "/bytes", 3, MIB);
    writeAlone(node(1), "/bytes", 1, 0);
    writeAlone(node(1), "/count", 201, 0);
    assertThat(siblings(node(1), "/bytes")).isEqualTo(3);
    assertThat(siblings(node(1), "/count")).isEqualTo(200);
  }

  @Test
  void replicationMergesBeyondTheLimit() {
    ring.settings = SAFE.toBuilder().setHintsOff(true).build();
    writeAlone(node(2), "/big", 3, MIB);
    writeEverywhere("/big", "more", MIB);
    assertThat(siblings(node(2), "/big")).isEqualTo(4);
  }

  @Test
  void hintsAloneMergeBeyondTheLimit() {
    ring.settings = SAFE.toBuilder().setAntiEntropyOff(true).build();
    ring.hosts.forEach(host -> writeAlone(host, "/big", 3, MIB));
    for (int round = 0; round < 2; round++) {
      ring.hosts.forEach(host -> host.node.handOff());
      ring.deliverAll();
    }
    assertThat(ring.hosts).allMatch(host -> siblings(host, "/big") == 9 && hints(host) == 0);
  }

  @Test
  void antiEntropyAloneMergesBeyondTheLimit() {
    diverge(SAFE.toBuilder().setReadRepair(QuorumSettings.ReadRepair.OFF));
    ring.healAndCheck();
    assertThat(ring.hosts).allMatch(host -> siblings(host, "/big") == 4);
    assertThat(node(1).node.report().getTotals().getOversizedKeysList()).containsExactly("/big");
  }

  @Test
  void aBlockingReadRepairEndsBeforeTheReply() {
    diverge(SAFE.toBuilder().setReads(3));
    List<Integer> atReply = new ArrayList<>();
    node(1)
        .node
        .get(
            GetValueRequest.newBuilder().setKey("/big").setPartial(true).build(),
            _ -> ring.hosts.forEach(host -> atReply.add(siblings(host, "/big"))));
    ring.deliverAll();
    assertThat(atReply).containsExactly(4, 4, 4);
  }

  @Test
  void aClientGetsAllValuesFromReplicasThatDiffer() {
    diverge(SAFE.toBuilder().setReads(3).setReadRepair(QuorumSettings.ReadRepair.OFF));
    assertThat(ring.readNow(node(1), "/big").values()).hasSize(4);
    assertThat(get(node(1), GetValueRequest.newBuilder().setKey("/big")).getFailure().getMessage())
        .as("a client that expects all values in one reply")
        .contains("set partial");
  }

  @Test
  void aWipedNodeServesTheOtherKeysWhileItHasNoRoomForOne() {
    writeEverywhere("/big", "large", MIB);
    writeEverywhere("/other", "fine", 0);
    node(1).largestRecord = MIB / 2;
    node(1).restart(true);
    node(1).node.handOff();
    ring.deliverAll();

    assertThat(summaryFromAll("/other").hasFailure()).isFalse();
    assertThat(summaryFromAll("/big").getFailure().getMessage()).contains("was wiped");
    assertThat(silentInListing("/other")).isEmpty();
    assertThat(silentInListing("/")).containsExactly("node1");
    assertThat(node(1).wiped).as("a restart must not forget the key").isTrue();

    node(1).largestRecord = Long.MAX_VALUE;
    ring.healAndCheck();
    assertThat(summaryFromAll("/big").hasFailure()).isFalse();
    assertThat(node(1).wiped).isFalse();
  }

  private List<String> silentInListing(String prefix) {
    List<ListKeysResponse> pages = new ArrayList<>();
    var request = ListKeysRequest.newBuilder().setPrefix(prefix).setLimit(10).setReads(3);
    node(2).node.list(request.build(), pages::add);
    ring.deliverAll();
    return pages.getFirst().getSilentList();
  }

  @Test
  void valuesThatNeverArriveDelayNoOtherKey() {
    writeEverywhere("/big", "large", MIB);
    IntStream.range(0, 20).forEach(i -> writeEverywhere("/k" + i, "v" + i, 0));
    node(1).restart(true);
    node(1).node.handOff();
    deliverAllBut("FETCH_VALUES");
    assertThat(IntStream.range(0, 20)).noneMatch(i -> summaryFromAll("/k" + i).hasFailure());
    assertThat(summaryFromAll("/big").hasFailure()).isTrue();
  }

  @Test
  void hintsThatAReplicaRefusesDelayNoOtherHint() {
    IntStream.range(0, 4).forEach(i -> writeAlone(node(1), "/a" + i, 1, 200 << 10));
    writeAlone(node(1), "/z", 1, 0);
    node(2).largestRecord = 100 << 10;
    node(1).node.handOff();
    ring.deliverAll();
    assertThat(siblings(node(2), "/z")).isEqualTo(1);
  }

  @Test
  void aKeyWithALongVectorRefusesNewActorsButCanBeReplaced() {
    ring.settings = SAFE.toBuilder().setHintsOff(true).build();
    for (Host host : ring.hosts) {
      ring.write(host, "/k", "near " + host.id, Context.NONE.withStrangers(host.id + "-", 31));
      ring.write(host, "/k", "over " + host.id, Context.NONE.withStrangers(host.id + "+", 31));
      deliverAllBut("STORE");
    }
    ring.healAndCheck();
    node(1).restart(false);
    Context read = ring.readNow(node(1), "/k");
    assertThat(read.values()).containsExactly("near node1", "near node2", "near node3");
    ring.write(node(1), "/k", "one", read);
    ring.deliverAll();
    assertThat(ring.readNow(node(2), "/k").values()).containsExactly("one");
  }

  @Test
  @LongForm
  void manyReplicasThatEachAcceptedTheMostConverge() {
    int nodes = TestSize.of(5, 15);
    var settings = QuorumRules.defaults(nodes, nodes).toBuilder().setReads(nodes).setHintsOff(true);
    ring = new SimulatedRing(settings.build(), HostMistake.NONE);
    for (Host host : ring.hosts) {
      ring.write(host, "/big", "far " + host.id, Context.NONE.withStrangers(host.id + "-", 31));
      deliverAllBut("STORE");
      writeAlone(host, "/big", 197, 40);
      writeAlone(host, "/big", 2, MIB);
      writeAlone(host, "/wide", 3, MIB);
    }
    ring.healAndCheck();
    node(1).restart(true);
    ring.healAndCheck();
    assertThat(siblings(node(1), "/wide")).isEqualTo(3 * nodes);

    Context read = ring.readNow(node(1), "/big");
    assertThat(read.values()).hasSize(200 * nodes);
    ring.write(node(1), "/big", "one", read);
    ring.deliverAll();
    assertThat(ring.readNow(node(2), "/big").values()).isEqualTo(Set.of("one"));
    assertThat(node(2).node.report().getTotals().getOversizedKeysList()).containsExactly("/wide");
  }
}
