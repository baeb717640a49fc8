package sandstore.node.repair;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import sandstore.node.metadata.Namespace;
import sandstore.proto.Event;
import sandstore.proto.VoteCast;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.clock.ClusterClock;

/** What is on the disk and not in the namespace, or the other way round. */
final class ReplicaDifferencesTest {
  private static final NodeId SELF = NodeId.of(1);
  private static final ChunkKey CHUNK = ChunkKey.parse("0123456789abcdef-0-0");

  private final ReplicaDifferences replicaDifferences =
      new ReplicaDifferences(SELF, ClusterClock.REAL);

  private List<?> orphans() {
    return replicaDifferences.orphans(0);
  }

  /** Otherwise every garbage collection would mark it again. */
  @Test
  void aCopyThatNeverCameIsNoOrphanOnceItsFileIsGoneAndMarked() {
    replicaDifferences.placed(CHUNK, List.of(SELF), false);
    replicaDifferences.sweep(Namespace.EMPTY, 0);
    assertThat(orphans()).as("something of it may be in the quarantine").hasSize(1);

    replicaDifferences.removed(CHUNK);

    assertThat(orphans()).isEmpty();
    assertThat(replicaDifferences.isEmpty()).isTrue();
  }

  @Test
  void aRaftEventDoesNotWaitForASweep() throws Exception {
    var locked = new ReplicaDifferences(NodeId.of(1), ClusterClock.REAL);
    var vote = Event.newBuilder().setVoteCast(VoteCast.getDefaultInstance());
    var reporter = locked.observing(event -> {});

    synchronized (locked) { // as a sweep does
      assertThat(CompletableFuture.runAsync(() -> reporter.report(vote)))
          .succeedsWithin(Duration.ofMinutes(1));
    }
  }
}
