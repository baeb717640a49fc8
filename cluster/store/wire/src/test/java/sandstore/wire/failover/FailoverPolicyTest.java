package sandstore.wire.failover;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import sandstore.wire.NodeId;

/** Who becomes primary, as traces: node1 led view 1, node2 leads view 2, and so on. */
final class FailoverPolicyTest {
  private static final NodeId ONE = NodeId.of(1);
  private static final NodeId TWO = NodeId.of(2);
  private static final NodeId THREE = NodeId.of(3);
  private static final FailoverPolicy POLICY = new FailoverPolicy(List.of(ONE, TWO, THREE));

  @Test
  void aNewClusterBeginsWithItsFirstNodeOnceAllAreThere() {
    HeartbeatState fresh = restarted(replicas(0, 0, ONE, TWO, THREE), 0, 0);
    assertThat(decide(ONE, fresh, Map.of(TWO, fresh)))
        .isEqualTo("waits for [node3], which may have acknowledged more");
    assertThat(decide(ONE, fresh, Map.of(TWO, fresh, THREE, fresh)))
        .startsWith("begins with [node1, node2, node3]");
    assertThat(decide(TWO, fresh, Map.of(ONE, fresh, THREE, fresh))).isEqualTo("node1 leads");
  }

  @Test
  void theLowestInSyncTakesOver() {
    HeartbeatState backup = running(replicas(1, 1, ONE, TWO, THREE), 1, 9);
    assertThat(decide(TWO, backup, Map.of(THREE, backup))).startsWith("begins with [node2, node3]");
    assertThat(decide(THREE, backup, Map.of(TWO, backup))).isEqualTo("node2 leads");
  }

  @Test
  void whoIsStillCatchingUpDoesNotTakeOverThoughItsNumberIsLower() {
    InSyncReplicas withoutTwo = replicas(1, 2, ONE, THREE);
    HeartbeatState catchingUp = restarted(withoutTwo, 1, 4);
    HeartbeatState backup = running(withoutTwo, 1, 9);
    assertThat(decide(TWO, catchingUp, Map.of(THREE, backup))).isEqualTo("node3 leads");
    assertThat(decide(THREE, backup, Map.of(TWO, catchingUp))).startsWith("begins with [node3]");
  }

  @Test
  void aPrimaryThatCameBackAtOnceIsFollowedByABackup() {
    InSyncReplicas all = replicas(1, 1, ONE, TWO, THREE);
    HeartbeatState backup = running(all, 1, 9);
    HeartbeatState old = restarted(all, 1, 9);
    assertThat(decide(ONE, old, Map.of(TWO, backup, THREE, backup))).isEqualTo("node2 leads");
    assertThat(decide(TWO, backup, Map.of(ONE, old, THREE, backup)))
        .startsWith("begins with [node1, node2, node3]");
  }

  /** node1 died first; what node2 and node3 acknowledged then, it does not have. */
  @Test
  void whoDiedFirstWaitsForThoseThatWentOn() {
    HeartbeatState first = restarted(replicas(1, 1, ONE, TWO, THREE), 1, 5);
    HeartbeatState second = restarted(replicas(2, 1, TWO, THREE), 2, 9);
    HeartbeatState last = restarted(replicas(3, 2, THREE), 3, 12);
    assertThat(decide(ONE, first, Map.of()))
        .isEqualTo("waits for [node2, node3], which may have acknowledged more");
    assertThat(decide(ONE, first, Map.of(TWO, second)))
        .isEqualTo("waits for [node3], which may have acknowledged more");
    assertThat(decide(THREE, last, Map.of(ONE, first))).startsWith("begins with [node3]");
    assertThat(decide(THREE, last, Map.of())).startsWith("begins with [node3]");
    assertThat(decide(ONE, first, Map.of(TWO, second, THREE, last))).isEqualTo("node3 leads");
  }

  @Test
  void aNodeThatWasAloneAsksTheOthersBeforeItLeadsAgain() {
    HeartbeatState alone = restarted(replicas(1, 2, ONE), 1, 5);
    assertThat(POLICY.decide(List.of(alone), List.of(TWO)).reason())
        .isEqualTo("waits for [node2], which may be primary");
    assertThat(decide(ONE, alone, Map.of())).startsWith("begins with [node1]");
  }

  @Test
  void noBackupTakesOverWhileThereIsAPrimary() {
    HeartbeatState leads = new HeartbeatState(TWO, true, true, replicas(2, 1, TWO, THREE), 2, 9);
    HeartbeatState old = restarted(replicas(1, 1, ONE, TWO, THREE), 1, 5);
    assertThat(decide(ONE, old, Map.of(TWO, leads))).isEqualTo("node2 leads");
  }

  @Test
  void aWipedNodeOfTheSetWaitsForAllAndFollowsTheNewestLog() {
    HeartbeatState wiped = restarted(replicas(0, 0, ONE, TWO, THREE), 0, 0);
    HeartbeatState behind = restarted(replicas(1, 3, ONE), 1, 4);
    HeartbeatState ahead = restarted(replicas(1, 2, ONE, THREE), 1, 6);
    assertThat(decide(ONE, wiped, Map.of(TWO, behind))).startsWith("waits for [node3]");
    assertThat(decide(ONE, wiped, Map.of(TWO, behind, THREE, ahead))).isEqualTo("node3 leads");
  }

  @Test
  void aResumedBackupLearnsFromAPeerThatItIsNoLongerInSync() {
    HeartbeatState resumed = running(replicas(1, 1, ONE, TWO, THREE), 1, 4);
    HeartbeatState peer = restarted(replicas(1, 2, ONE, TWO), 1, 6);
    assertThat(decide(THREE, resumed, Map.of(TWO, peer))).startsWith("waits for [node1]");
  }

  @Test
  void eachViewBelongsToOneNode() {
    assertThat(POLICY.nextView(ONE, 0)).isEqualTo(1);
    assertThat(POLICY.nextView(TWO, 2)).isEqualTo(5);
    assertThat(POLICY.nextView(TWO, 101)).isEqualTo(104);
    assertThat(POLICY.ownerOf(104)).isEqualTo(TWO);
  }

  /** Gives each state the name under which the map has it. */
  private static String decide(
      NodeId self, HeartbeatState own, Map<NodeId, HeartbeatState> answers) {
    Map<NodeId, HeartbeatState> all = new TreeMap<>(answers);
    all.put(self, own);
    all.replaceAll((id, s) ->
        new HeartbeatState(
            id, s.primary(), s.inSync(), s.inSyncReplicas(), s.lastView(), s.lastIndex()));
    FailoverPolicy.Decision d = POLICY.decide(List.copyOf(all.values()), List.of());
    return d.chooses(self)
        ? "begins with " + d.inSync() + ": " + d.reason()
        : d.primary().map(other -> other + " leads").orElse(d.reason());
  }

  private static InSyncReplicas replicas(long view, long change, NodeId... inSync) {
    return new InSyncReplicas(view, change, List.of(inSync));
  }

  private static HeartbeatState running(
      InSyncReplicas inSyncReplicas, long lastView, long lastIndex) {
    return new HeartbeatState(ONE, false, true, inSyncReplicas, lastView, lastIndex);
  }

  private static HeartbeatState restarted(
      InSyncReplicas inSyncReplicas, long lastView, long lastIndex) {
    return new HeartbeatState(ONE, false, false, inSyncReplicas, lastView, lastIndex);
  }
}
