package sandstore.lab.chaos.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import sandstore.proto.ChunkStored;
import sandstore.proto.Event;
import sandstore.proto.NodeExited;

/**
 * A node with a full disk keeps running while it gets no log entries. The fault then shows in the
 * chunks that the node does not get.
 */
final class FullDisksTest {
  private final ScheduleStep full =
      new ScheduleStep(
          1, 2, "full-disks", "full", List.of("disk node1 full 0B"), List.of("disk node1 ok"));
  private final Predicate<Event> effect = new FullDisks().effect(full);

  @Test
  void aNodeThatIsPassedOverForLongIsFull() {
    for (int i = 0; i < 29; i++) {
      assertThat(effect.test(stored("node2"))).isFalse();
    }
    assertThat(effect.test(stored("node1"))).as("it took one").isFalse();
    for (int i = 0; i < 29; i++) {
      assertThat(effect.test(stored("node3"))).isFalse();
    }
    assertThat(effect.test(stored("node3"))).isTrue();
  }

  @Test
  void aNodeThatEndsIsFull() {
    assertThat(effect.test(exited("node2"))).isFalse();
    assertThat(effect.test(exited("node1"))).isTrue();
  }

  private static Event stored(String node) {
    return Event.newBuilder()
        .setNode(node)
        .setChunkStored(ChunkStored.getDefaultInstance())
        .build();
  }

  private static Event exited(String node) {
    return Event.newBuilder().setNodeExited(NodeExited.newBuilder().setNode(node)).build();
  }
}
