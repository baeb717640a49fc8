package sandstore.lab.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import sandstore.proto.Event;

class EventQueueTest {
  private long now;
  private boolean watched;
  private final EventQueue queue = new EventQueue(() -> now, () -> watched);
  private final List<QueuedEvent> onNodes = new ArrayList<>();
  private final List<Duration> deferrals = new ArrayList<>();

  @BeforeEach
  void becomeIdle() {
    queue.setSource(defer -> {
      deferrals.add(defer);
      onNodes.forEach(queue::put);
      onNodes.clear();
    });
    now += EventQueue.PERIOD.toNanos();
  }

  private static QueuedEvent received(int node, long nanos, String kind) {
    Event.Builder event = Event.newBuilder().setNode("node" + node).setNanos(nanos);
    event.getRpcReceivedBuilder().setKind(kind);
    return new QueuedEvent(event.build(), () -> {}, false);
  }

  @Test
  void theDeferredEventsOfAllNodesPrecedeTheEventThatEndsTheDeferral() throws InterruptedException {
    assertThat(queue.take().deferred()).isEmpty();
    queue.put(received(1, 10, "Heartbeat"));
    queue.put(received(1, 30, "Heartbeat"));
    queue.put(received(1, 50, "RequestVote"));
    queue.put(received(1, 60, "Heartbeat"));
    onNodes.addAll(List.of(received(2, 20, "Heartbeat"), received(2, 40, "Heartbeat")));

    onNodes.add(received(2, 61, "Heartbeat"));
    EventQueue.Batch batch = queue.take();

    assertThat(batch.deferred())
        .extracting(e -> e.event().getNanos())
        .containsExactly(10L, 20L, 30L, 40L);
    assertThat(batch.live()).extracting(e -> e.event().getNanos()).containsExactly(50L, 60L, 61L);
    assertThat(deferrals).containsExactly(EventQueue.PERIOD.multipliedBy(2), Duration.ZERO);
    assertThat(queue.markActive()).as("still deferring").isFalse();
  }

  @Test
  void aNewReaderEndsTheDeferral() throws InterruptedException {
    assertThat(queue.take().live()).isEmpty();
    onNodes.add(received(1, 10, "Heartbeat"));
    watched = true;

    assertThat(queue.take().deferred()).hasSize(1);
    assertThat(deferrals).last().isEqualTo(Duration.ZERO);
  }
}
