package sandstore.node.membership;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import sandstore.node.disk.SystemDisk;
import sandstore.node.observe.EventReporter;
import sandstore.proto.Event;
import sandstore.wire.ProcFiles;
import sandstore.wire.clock.RealTime;
import sandstore.wire.transport.DaemonThreads;
import sandstore.wire.transport.PeriodicTask;

/**
 * Reports that this process did not run, from a timer that fires late. For its peers, a stalled
 * node looks dead. Only the timer's thread calls it.
 */
@RealTime("a stall is a fault of the machine")
public final class StallDetector {
  private static final Path SCHEDULER_STATISTICS = ProcFiles.path("thread-self/schedstat");

  /** The run-queue time is read again after this many ticks, so that old waits do not count. */
  private static final int TICKS_PER_SAMPLE = 16;

  private final long periodMillis;
  private final LongSupplier runQueueMillis;
  private final EventReporter events;
  private long ticks;
  private long lastMillis;
  private long waitedMillis;

  /**
   * @param periodMillis of the timer; a tick that is one period late is a stall
   * @param runQueueMillis how long this thread has waited for a processor since its start
   */
  StallDetector(long periodMillis, LongSupplier runQueueMillis, EventReporter events) {
    this.periodMillis = periodMillis;
    this.runQueueMillis = runQueueMillis;
    this.events = events;
  }

  /**
   * Starts a detector on a thread that does nothing else, so that slow work does not look like a
   * stall.
   *
   * @param timeout after which peers suspect this node; stalls of a third of it can be reported
   * @return stops the thread
   */
  public static AutoCloseable start(Duration timeout, EventReporter events) {
    long period = Math.max(1, timeout.toMillis() / 3);
    var detector = new StallDetector(period, StallDetector::runQueueMillis, events);
    var timer = Executors.newSingleThreadScheduledExecutor(new DaemonThreads("stalls"));
    Runnable tick = () -> detector.tick(TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    var unused = PeriodicTask.withFixedDelay(timer, tick, 0, period, TimeUnit.MILLISECONDS);
    return timer::shutdownNow;
  }

  void tick(long nowMillis) {
    long late = ticks == 0 ? 0 : nowMillis - lastMillis - periodMillis;

    lastMillis = nowMillis;
    long waitedBefore = waitedMillis;
    if (ticks++ % TICKS_PER_SAMPLE == 0 || late >= periodMillis) {
      waitedMillis = runQueueMillis.getAsLong();
    }
    if (late >= periodMillis) {
      Event.Builder event = Event.newBuilder();
      event
          .getNodeStalledBuilder()
          .setMillis(late)
          .setBusy(waitedMillis - waitedBefore >= late / 2);
      events.report(event);
    }
  }

  /** Reads the second number of Linux's scheduler statistics; 0 on other systems. */
  private static long runQueueMillis() {
    try {
      String line =
          new String(new SystemDisk().readAll(SCHEDULER_STATISTICS), StandardCharsets.US_ASCII);
      return TimeUnit.NANOSECONDS.toMillis(Long.parseLong(line.split(" ", -1)[1]));
    } catch (IOException | RuntimeException unknown) {
      return 0;
    }
  }
}
