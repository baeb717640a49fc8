package sandstore.node.observe;

import static java.util.concurrent.TimeUnit.HOURS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.node.disk.RingFile;
import sandstore.proto.CommitAdvanced;
import sandstore.proto.ElectionTimerReset;
import sandstore.proto.Event;
import sandstore.proto.EventBatch;
import sandstore.proto.NodeState;
import sandstore.proto.SubscribeRequest;
import sandstore.wire.NodeId;
import sandstore.wire.events.EventLogFile;

class EventPublisherTest {
  private static final NodeId NODE = NodeId.of(1);

  @TempDir Path folder;
  private Path file;
  private EventPublisher eventPublisher;

  /** A component: one number, reported under the lock under which it changes and is described. */
  private final AtomicLong committed = new AtomicLong();

  @BeforeEach
  void begin() throws IOException {
    file = folder.resolve(EventLogFile.NAME);
    eventPublisher =
        new EventPublisher(NODE, 5, RingFile.open(file, 1 << 20), System::currentTimeMillis);
  }

  private void commit(EventPublisher to, int times) {
    for (int i = 0; i < times; i++) {
      synchronized (committed) {
        CommitAdvanced event =
            CommitAdvanced.newBuilder().setTo(committed.incrementAndGet()).build();
        to.report(Event.newBuilder().setCommitAdvanced(event));
      }
    }
  }

  private NodeState describe() {
    synchronized (committed) {
      return NodeState.newBuilder().setCommitIndex(committed.get()).build();
    }
  }

  private static SubscribeRequest after(long incarnation, long sequence) {
    return SubscribeRequest.newBuilder()
        .setIncarnation(incarnation)
        .setAfterSequence(sequence)
        .build();
  }

  private static final SubscribeRequest FROM_NOW = SubscribeRequest.getDefaultInstance();

  /** Reads along, folds, and checks that nothing is missing. */
  private static class Reader implements StreamObserver<EventBatch> {
    final List<Event> events = Collections.synchronizedList(new ArrayList<>());
    volatile long upto;
    volatile long folded;
    volatile boolean completed;
    final List<EventBatch> batches = new CopyOnWriteArrayList<>();

    EventOutput output() {
      return EventOutput.batched(this);
    }

    @Override
    public void onNext(EventBatch batch) {
      batches.add(batch);
      batch.getEventsList().forEach(this::read);
    }

    void read(Event e) {
      events.add(e);
      switch (e.getKindCase()) {
        case NODE_STATE -> {
          upto = e.getNodeState().getUptoSequence();
          folded = e.getNodeState().getCommitIndex();
        }
        case EVENTS_LOST -> {
          assertThat(e.getEventsLost().getFirst()).isEqualTo(upto + 1);
          upto = e.getEventsLost().getLast();
        }
        default -> {
          assertThat(e.getSequence()).isEqualTo(upto + 1);
          upto = e.getSequence();
          folded = e.getCommitAdvanced().getTo();
        }
      }
      assertThat(e.getSequence()).isEqualTo(upto);
    }

    @Override
    public void onError(Throwable t) {
      throw new AssertionError(t);
    }

    @Override
    public void onCompleted() {
      completed = true;
    }

    List<Event.KindCase> kinds() {
      synchronized (events) {
        return events.stream().map(Event::getKindCase).toList();
      }
    }
  }

  @Test
  void anEventIsInTheRingBeforeReportReturns() throws IOException {
    commit(eventPublisher, 3);
    List<Event> kept = EventLogFile.open(file).after(5, 0);
    assertThat(kept).extracting(Event::getSequence).containsExactly(1L, 2L, 3L);
    assertThat(kept).allMatch(e -> e.getNode().equals("node1") && e.getIncarnation() == 5);
    assertThat(kept.get(0).getAtMillis()).isPositive();
    assertThat(kept.get(2).getNanos() - kept.get(0).getNanos()).isNotNegative();
  }

  @Test
  void aSubscriptionFromNowBeginsWithTheState() {
    commit(eventPublisher, 3);
    Reader reader = new Reader();
    eventPublisher.subscribe(FROM_NOW, reader.output(), this::describe);
    await().until(() -> reader.upto == 3);
    commit(eventPublisher, 2);
    await().until(() -> reader.upto == 5);
    assertThat(reader.events.get(0).getNodeState().getCommitIndex()).isEqualTo(3);
    assertThat(reader.kinds())
        .containsExactly(
            Event.KindCase.NODE_STATE,
            Event.KindCase.COMMIT_ADVANCED,
            Event.KindCase.COMMIT_ADVANCED);
  }

  /** A state that could not be taken in quiet holds more than its place among the events says. */
  @Test
  void whatAStateMayHoldAlreadyIsMarkedWhenItIsReportedAgain() {
    Reader reader = new Reader();
    eventPublisher.subscribe(
        FROM_NOW,
        reader.output(),
        () -> {
          commit(eventPublisher, 2);
          return describe();
        });
    await().until(() -> reader.upto == committed.get() && committed.get() == 6);
    commit(eventPublisher, 1);
    await().until(() -> reader.upto == 7);

    assertThat(reader.events.get(0).getNodeState().getCommitIndex()).isEqualTo(6);
    assertThat(reader.events).extracting(Event::getSequence).containsExactly(4L, 5L, 6L, 7L);
    assertThat(reader.events)
        .extracting(Event::getRetold)
        .containsExactly(false, true, true, false);
  }

  @Test
  void aReaderThatComesBackMissesNothing() {
    commit(eventPublisher, 10);
    Reader reader = new Reader();
    reader.upto = 4;
    eventPublisher.subscribe(after(5, 4), reader.output(), this::describe);
    await().until(() -> reader.kinds().contains(Event.KindCase.NODE_STATE));
    commit(eventPublisher, 1);
    await().until(() -> reader.upto == 11);
    assertThat(reader.kinds()).hasSize(8).doesNotContain(Event.KindCase.EVENTS_LOST);
    assertThat(reader.folded).isEqualTo(11);
  }

  @Test
  void aReaderOfAnOlderIncarnationGetsThisOneFromItsFirstEvent() throws IOException {
    commit(eventPublisher, 3);
    EventPublisher next =
        new EventPublisher(NODE, 6, RingFile.open(file, 1 << 20), System::currentTimeMillis);
    commit(next, 2);
    Reader reader = new Reader();
    next.subscribe(after(5, 3), reader.output(), this::describe);
    await().until(() -> reader.kinds().contains(Event.KindCase.NODE_STATE));
    assertThat(reader.events).extracting(Event::getSequence).containsExactly(1L, 2L, 2L);
    assertThat(EventLogFile.open(file).after(5, 0))
        .extracting(Event::getSequence)
        .containsExactly(1L, 2L, 3L);
    assertThat(EventLogFile.open(file).after(6, 0))
        .extracting(Event::getSequence)
        .containsExactly(1L, 2L);
  }

  @Test
  void whatTheRingNoLongerHoldsIsReportedAsLost() throws IOException {
    EventPublisher small =
        new EventPublisher(
            NODE, 5, RingFile.open(folder.resolve("small"), 8 * 256), System::currentTimeMillis);
    commit(small, 500);
    Reader reader = new Reader();
    reader.upto = 1;
    small.subscribe(after(5, 1), reader.output(), this::describe);
    await().until(() -> reader.kinds().contains(Event.KindCase.NODE_STATE));
    assertThat(reader.events.get(0).getEventsLost().getFirst()).isEqualTo(2);
    assertThat(reader.events.get(0).getEventsLost().getLast()).isEqualTo(500);
    assertThat(reader.folded).isEqualTo(500);
  }

  @Test
  void aSlowReaderIsNeverWaitedForAndLearnsWhatItLost() throws IOException {
    EventPublisher bounded =
        new EventPublisher(
            NODE, 5, RingFile.open(folder.resolve("b"), 1 << 20), System::currentTimeMillis, 16);
    CountDownLatch go = new CountDownLatch(1);
    Reader slow =
        new Reader() {
          @Override
          void read(Event e) {
            super.read(e);
            try {
              go.await();
            } catch (InterruptedException interrupted) {
              Thread.currentThread().interrupt();
            }
          }
        };
    bounded.subscribe(FROM_NOW, slow.output(), this::describe);
    await().until(() -> slow.events.size() == 1);
    commit(bounded, 1000); // returns although the subscriber does not read
    go.countDown();
    commit(bounded, 1);
    await().until(() -> slow.folded == 1001 && slow.upto == 1001);
    assertThat(slow.kinds()).contains(Event.KindCase.EVENTS_LOST);
  }

  @Test
  void stateAndEventsConvergeWhileTheNodeIsBusy() throws InterruptedException {
    Thread[] busy = new Thread[3];
    for (int i = 0; i < busy.length; i++) {
      busy[i] = new Thread(() -> commit(eventPublisher, 5_000));
      busy[i].start();
    }
    List<Reader> readers = new CopyOnWriteArrayList<>();
    for (int i = 0; i < 10; i++) {
      Reader reader = new Reader();
      readers.add(reader);
      eventPublisher.subscribe(
          i % 2 == 0 ? FROM_NOW : after(5, 0), reader.output(), this::describe);
    }
    for (Thread t : busy) {
      t.join();
    }
    await()
        .untilAsserted(
            () -> assertThat(readers).allMatch(r -> r.upto == 15_000 && r.folded == 15_000));
  }

  @Test
  void waitingEventsShareMessagesOfLimitedSize() {
    commit(eventPublisher, 2_000);
    Reader reader = new Reader();
    eventPublisher.subscribe(after(5, 0), reader.output(), this::describe);
    await().until(() -> reader.kinds().contains(Event.KindCase.NODE_STATE));
    assertThat(reader.events).hasSize(2_001);
    assertThat(reader.batches)
        .hasSizeBetween(2, 10)
        .allMatch(batch -> batch.getSerializedSize() < 2 * EventOutput.BATCH_BYTES);
  }

  /** The time of the idle events is in the future, so only the commit can end their wait. */
  @Test
  void idleEventsShareOneDeliveryAndDelayNoOtherEvent() {
    Reader reader = new Reader();
    try (var subscriber = new EventSubscriber(eventPublisher, reader.output(), this::describe, 8)) {
      subscriber.start(FROM_NOW, 0);
      await().until(() -> reader.batches.size() == 1);
      Event.Builder idle = Event.newBuilder().setNanos(System.nanoTime() + HOURS.toNanos(1));
      idle.setElectionTimerReset(ElectionTimerReset.getDefaultInstance());
      subscriber.offer(idle.setSequence(1).build());
      await().until(EventPublisherTest::aSenderWaitsForMore);
      subscriber.offer(idle.setSequence(2).build());
      Event.Builder commit =
          Event.newBuilder().setCommitAdvanced(CommitAdvanced.getDefaultInstance());
      subscriber.offer(eventPublisher.stamp(commit, 3));
      await().until(() -> reader.upto == 3);
    }
    assertThat(reader.batches).extracting(EventBatch::getEventsCount).containsExactly(1, 3);
  }

  private static boolean aSenderWaitsForMore() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().startsWith("events-to-reader"))
        .anyMatch(thread -> thread.getState() == Thread.State.TIMED_WAITING);
  }

  @Test
  void closingDeliversTheRestAndEndsTheStream() {
    Reader reader = new Reader();
    eventPublisher.subscribe(FROM_NOW, reader.output(), this::describe);
    commit(eventPublisher, 100);
    eventPublisher.close();
    await().until(() -> reader.completed);
    assertThat(reader.upto).isEqualTo(100);
  }
}
