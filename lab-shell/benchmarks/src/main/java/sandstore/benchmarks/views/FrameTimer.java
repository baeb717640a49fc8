package sandstore.benchmarks.views;

import com.google.common.io.CountingOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.impl.LineDisciplineTerminal;
import org.jspecify.annotations.Nullable;
import sandstore.lab.Lab;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.ViewSettings;
import sandstore.shell.view.terminal.CommandBar;
import sandstore.shell.view.terminal.MomentSource;
import sandstore.shell.view.terminal.Watch;

/** Opens a view on a terminal in memory, and measures when each frame is drawn. */
final class FrameTimer implements AutoCloseable {
  private static final int COLUMNS = 120;
  private static final int ROWS = 40;
  private static final long TIMEOUT_SECONDS = 60;
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private final CountingOutputStream output =
      new CountingOutputStream(OutputStream.nullOutputStream());
  private final LineDisciplineTerminal terminal =
      new LineDisciplineTerminal("virtual", "xterm-256color", output, StandardCharsets.UTF_8);
  private final long started = System.nanoTime();
  private final Thread watching;
  private final long firstNanos;
  private final AtomicLong frames = new AtomicLong();
  private final ConcurrentSkipListMap<Long, Long> expected = new ConcurrentSkipListMap<>();
  private final ConcurrentLinkedQueue<Double> ages = new ConcurrentLinkedQueue<>();
  private volatile @Nullable Awaited awaited;

  /** A frame with or without the help. {@code nanos} gets the time at which it is drawn. */
  private record Awaited(boolean help, CompletableFuture<Long> nanos) {
    long await() throws IOException, InterruptedException {
      try {
        return nanos.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      } catch (ExecutionException | TimeoutException e) {
        throw new IOException("the frame was not drawn", e);
      }
    }
  }

  /** Returns when the first frame has been drawn. */
  FrameTimer(Lab lab, String view) throws IOException, InterruptedException {
    terminal.setSize(Size.of(COLUMNS, ROWS));
    Function<Terminal, LineReader> readers = t -> LineReaderBuilder.builder().terminal(t).build();
    CommandBar bar = new CommandBar(lab, terminal.getType(), readers, line -> {});
    ViewOptions options = ViewSettings.options(view, "");
    Watch watch = new Watch(terminal, MomentSource.of(lab), Optional.of(bar), options, false);
    Awaited first = new Awaited(false, new CompletableFuture<>());
    awaited = first;
    watching = new Thread(() -> watch.run(this::drawn), "view");
    watching.setDaemon(true);
    watching.start();
    firstNanos = first.await();
  }

  private void drawn(ViewOptions options, long order) {
    long now = System.nanoTime();
    frames.incrementAndGet();
    Map<Long, Long> shown = expected.headMap(order, true);
    shown.values().forEach(nanos -> ages.add((now - nanos) / 1e6));
    shown.clear();
    Awaited key = awaited;
    if (key != null && options.help() == key.help()) {
      key.nanos().complete(now);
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

  /** What the view has used: seconds on the clock and on a processor, frames, written bytes. */
  record Usage(double seconds, double cpu, double frames, double bytes) {}

  Usage usage() {
    double cpu = THREADS.getThreadCpuTime(watching.getId()) / 1e9;
    return new Usage(
        System.nanoTime() / 1e9, cpu, frames.doubleValue(), (double) output.getCount());
  }

  /** The mean usage of one second since an earlier call of {@link #usage}. */
  Usage perSecondSince(Usage then) {
    Usage now = usage();
    double s = now.seconds - then.seconds;
    return new Usage(
        1, (now.cpu - then.cpu) / s, (now.frames - then.frames) / s, (now.bytes - then.bytes) / s);
  }

  /**
   * Opens or closes the help.
   *
   * @return milliseconds until it was drawn
   */
  double toggleHelp(boolean open) throws IOException, InterruptedException {
    Awaited key = new Awaited(open, new CompletableFuture<>());
    awaited = key;
    long pressed = System.nanoTime();
    terminal.processInputByte(open ? '?' : 'x');
    return (key.await() - pressed) / 1e6;
  }

  @Override
  public void close() throws IOException, InterruptedException {
    terminal.processInputByte('q');
    watching.join(TimeUnit.SECONDS.toMillis(TIMEOUT_SECONDS));
    terminal.close();
  }
}
