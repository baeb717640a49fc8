package sandstore.shell.view.bench;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jline.reader.LineReaderBuilder;
import org.jspecify.annotations.Nullable;
import sandstore.lab.Lab;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.ViewSettings;
import sandstore.shell.view.terminal.Watch;

/** Opens a view on a {@link VirtualTerminal} and measures when each frame is drawn. */
final class ViewTester implements AutoCloseable {
  private static final int COLUMNS = 120;
  private static final int ROWS = 40;
  private static final long TIMEOUT_SECONDS = 10;
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private final VirtualTerminal virtualTerminal = new VirtualTerminal(COLUMNS, ROWS);
  private final long started = System.nanoTime();
  private final Thread watching;
  private final CountDownLatch first = new CountDownLatch(1);
  private final AtomicLong frames = new AtomicLong();
  private final ConcurrentSkipListMap<Long, Long> expected = new ConcurrentSkipListMap<>();
  private final ConcurrentLinkedQueue<Double> ages = new ConcurrentLinkedQueue<>();
  private volatile long firstNanos;
  private volatile @Nullable Awaited awaited;

  private record Awaited(boolean help, long since, CountDownLatch seen, AtomicLong took) {}

  /** Returns when the first frame has been drawn. */
  ViewTester(Lab lab, String view) throws IOException, InterruptedException {
    watching =
        new Thread(
            () ->
                Watch.lab(
                    lab,
                    virtualTerminal.terminal(),
                    t -> LineReaderBuilder.builder().terminal(t).build(),
                    ViewOptions.of(view, ViewSettings.theme("")),
                    false,
                    this::drawn),
            "onlooker");
    watching.setDaemon(true);
    watching.start();
    if (!first.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
      throw new IOException("no frame was drawn");
    }
  }

  private void drawn(ViewOptions viewOptions, long order) {
    long now = System.nanoTime();
    if (first.getCount() > 0) {
      firstNanos = now;
      first.countDown();
    }
    frames.incrementAndGet();
    Map<Long, Long> shown = expected.headMap(order, true);
    shown.values().forEach(nanos -> ages.add((now - nanos) / 1e6));
    shown.clear();
    Awaited key = awaited;
    if (key != null && viewOptions.help() == key.help()) {
      key.took().set(now - key.since());
      awaited = null;
      key.seen().countDown();
    }
  }

  /** From the command until the first frame was on the terminal, in milliseconds. */
  double firstFrameMillis() {
    return (firstNanos - started) / 1e6;
  }

  /** Measures the age of this event when it is drawn. */
  void expect(long order, long nanos) {
    expected.put(order, nanos);
  }

  /** Ages of the expected events when they were drawn, in milliseconds. */
  List<Double> ages() {
    return List.copyOf(ages);
  }

  long frames() {
    return frames.get();
  }

  long bytes() {
    return virtualTerminal.written();
  }

  /** Processor time for drawing. */
  double cpuSeconds() {
    return THREADS.getThreadCpuTime(watching.getId()) / 1e9;
  }

  /**
   * Opens or closes the help.
   *
   * @return milliseconds until it was drawn
   */
  double toggleHelp(boolean open) throws IOException, InterruptedException {
    Awaited key = new Awaited(open, System.nanoTime(), new CountDownLatch(1), new AtomicLong());
    awaited = key;
    virtualTerminal.type("?");
    if (!key.seen().await(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
      throw new IOException("the key had no effect");
    }
    return key.took().get() / 1e6;
  }

  @Override
  public void close() throws IOException, InterruptedException {
    virtualTerminal.type("q");
    watching.join(TimeUnit.SECONDS.toMillis(TIMEOUT_SECONDS));
    virtualTerminal.close();
  }
}
