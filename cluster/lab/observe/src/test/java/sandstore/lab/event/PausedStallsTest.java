package sandstore.lab.event;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import sandstore.proto.Event;
import sandstore.proto.NodePaused;
import sandstore.proto.NodeResumed;

class PausedStallsTest {
  private static final long SECOND = 1_000_000_000L;
  private final PausedStalls stalls = new PausedStalls();

  private boolean isMarked(String node, long endSecond) {
    Event.Builder event = Event.newBuilder().setNode(node).setNanos(endSecond * SECOND);
    event.getNodeStalledBuilder().setMillis(2000);
    return stalls.mark(event.build()).getNodeStalled().getPaused();
  }

  @Test
  void marksOnlyTheStallThatOverlapsAPause() {
    stalls.mark(Event.newBuilder().setNodePaused(NodePaused.newBuilder().setNode("node1")).build());
    assertThat(isMarked("node1", 10)).as("it arrives before the lab reports the resume").isTrue();
    stalls.mark(
        Event.newBuilder()
            .setNanos(10 * SECOND)
            .setNodeResumed(NodeResumed.newBuilder().setNode("node1"))
            .build());
    assertThat(isMarked("node1", 11)).isTrue();
    assertThat(isMarked("node2", 11)).isFalse();
    assertThat(isMarked("node1", 13)).isFalse();
  }
}
