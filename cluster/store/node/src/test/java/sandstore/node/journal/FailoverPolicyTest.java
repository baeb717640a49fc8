package sandstore.node.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import sandstore.wire.NodeId;

/** Who becomes primary, as traces: node1 led view 1, node2 leads view 2, and so on. */
final class FailoverPolicyTest {
  private static final NodeId ONE = NodeId.of(1);
  private static final NodeId TWO = NodeId.of(2);
  private static final NodeId THREE = NodeId.of(3);

  @Test
  void aNewClusterBeginsWithItsFirstNodeOnceAllAreThere() {
    HeartbeatState fresh = restarted(replicas(0, 0, ONE, TWO, THREE), 0, 0);
    assertThat(decide(ONE, fresh, ONE, Map.of(TWO, fresh)))
        .isEqualTo("waits for [node3], which may have acknowledged more");
    assertThat(decide(ONE, fresh, ONE, Map.of(TWO, fresh, THREE, fresh)))
        .startsWith("begins with [node1, node2, node3]");
    assertThat(decide(TWO, fresh, TWO, Map.of(ONE, fresh, THREE, fresh)))
        .isEqualTo("node1 has the longest log");
  }

  @Test
  void theLowestInSyncTakesOver() {
    HeartbeatState backup = running(replicas(1, 1, ONE, TWO, THREE), 1, 9);
    assertThat(decide(TWO, backup, ONE, Map.of(THREE, backup)))
        .startsWith("begins with [node2, node3]");
    assertThat(decide(THREE, backup, ONE, Map.of(TWO, backup))).isEqualTo("node2 has priority");
  }

  @Test
  void whoIsStillCatchingUpDoesNotTakeOverThoughItsNumberIsLower() {
    InSyncReplicas withoutTwo = replicas(1, 2, ONE, THREE);
    HeartbeatState catchingUp = restarted(withoutTwo, 1, 4);
    HeartbeatState backup = running(withoutTwo, 1, 9);
    assertThat(decide(TWO, catchingUp, ONE, Map.of(THREE, backup)))
        .isEqualTo("node3 is in sync and will lead");
    assertThat(decide(THREE, backup, ONE, Map.of(TWO, catchingUp)))
        .startsWith("begins with [node3]");
  }

  @Test
  void aPrimaryThatCameBackAtOnceIsFollowedByABackup() {
    InSyncReplicas all = replicas(1, 1, ONE, TWO, THREE);
    HeartbeatState backup = running(all, 1, 9);
    HeartbeatState old = restarted(all, 1, 9);
    assertThat(decide(ONE, old, ONE, Map.of(TWO, backup, THREE, backup)))
        .isEqualTo("node2 is in sync and will lead");
    assertThat(decide(TWO, backup, ONE, Map.of(ONE, old, THREE, backup)))
        .startsWith("begins with [node1, node2, node3]");
  }

  @Test
  void anAnswerFromBeforeTheViewDoesNotMeanThatItsPrimaryIsGone() {
    HeartbeatState backup = running(replicas(1, 1, ONE, TWO, THREE), 1, 9);
    HeartbeatState before = restarted(replicas(0, 0, ONE, TWO, THREE), 0, 0);
    assertThat(decide(TWO, backup, ONE, Map.of(ONE, before, THREE, backup)))
        .isEqualTo("node1 is alive and has not answered yet");
  }

  /** node1 died first; what node2 and node3 acknowledged then, it does not have. */
  @Test
  void whoDiedFirstWaitsForThoseThatWentOn() {
    HeartbeatState first = restarted(replicas(1, 1, ONE, TWO, THREE), 1, 5);
    HeartbeatState second = restarted(replicas(2, 1, TWO, THREE), 2, 9);
    HeartbeatState last = restarted(replicas(3, 2, THREE), 3, 12);
    assertThat(decide(ONE, first, ONE, Map.of()))
        .isEqualTo("waits for [node2, node3], which may have acknowledged more");
    assertThat(decide(ONE, first, ONE, Map.of(TWO, second)))
        .isEqualTo("waits for [node3], which may have acknowledged more");
    assertThat(decide(THREE, last, THREE, Map.of(ONE, first))).startsWith("begins with [node3]");
    assertThat(decide(THREE, last, THREE, Map.of())).startsWith("begins with [node3]");
    assertThat(decide(ONE, first, ONE, Map.of(TWO, second, THREE, last)))
        .isEqualTo("node3 has the longest log");
  }

  @Test
  void aNodeThatWasAloneAsksTheOthersBeforeItLeadsAgain() {
    HeartbeatState alone = restarted(replicas(1, 2, ONE), 1, 5);
    assertThat(FailoverPolicy.decide(ONE, alone, ONE, Set.of(ONE), List.of(TWO), Map.of()))
        .isEqualTo(FailoverPolicy.Decision.wait("waits for [node2], which may be primary"));
    assertThat(decide(ONE, alone, ONE, Map.of())).startsWith("begins with [node1]");
  }

  @Test
  void noBackupTakesOverWhileThereIsAPrimary() {
    HeartbeatState leads = new HeartbeatState(true, true, replicas(2, 1, TWO, THREE), 2, 9);
    HeartbeatState old = restarted(replicas(1, 1, ONE, TWO, THREE), 1, 5);
    assertThat(decide(ONE, old, ONE, Map.of(TWO, leads))).isEqualTo("node2 is primary");
  }

  @Test
  void whatADeadNodeSaidDoesNotCount() {
    HeartbeatState backup = running(replicas(1, 1, ONE, TWO, THREE), 1, 9);
    HeartbeatState led = new HeartbeatState(true, true, replicas(1, 1, ONE, TWO, THREE), 1, 9);
    FailoverPolicy.Decision decision =
        FailoverPolicy.decide(
            TWO, backup, ONE, Set.of(TWO, THREE), List.of(), Map.of(ONE, led, THREE, backup));
    assertThat(decision.inSync()).containsExactly(TWO, THREE);
  }

  private static String decide(
      NodeId self, HeartbeatState own, NodeId owner, Map<NodeId, HeartbeatState> answers) {
    Map<NodeId, HeartbeatState> alive = new TreeMap<>(answers);
    alive.put(self, own);
    FailoverPolicy.Decision d =
        FailoverPolicy.decide(self, own, owner, alive.keySet(), List.of(), answers);
    return d.takesOver() ? "begins with " + d.inSync() + ": " + d.reason() : d.reason();
  }

  private static InSyncReplicas replicas(long view, long change, NodeId... inSync) {
    return new InSyncReplicas(view, change, List.of(inSync));
  }

  private static HeartbeatState running(
      InSyncReplicas inSyncReplicas, long lastView, long lastIndex) {
    return new HeartbeatState(false, true, inSyncReplicas, lastView, lastIndex);
  }

  private static HeartbeatState restarted(
      InSyncReplicas inSyncReplicas, long lastView, long lastIndex) {
    return new HeartbeatState(false, false, inSyncReplicas, lastView, lastIndex);
  }
}
