package sandstore.lab;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.reply.Reply;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.text.English;
import sandstore.wire.transport.DaemonThreads;
import sandstore.wire.transport.PeriodicTask;

/**
 * Stops a cluster that has been idle for too long, and reports that. Students share machines, and
 * five forgotten nodes use half a GiB of memory.
 */
public final class IdleShutdown implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(IdleShutdown.class);
  private static final int POLLS_PER_LIMIT = 60;

  private final Lab lab;
  private final Duration limit;
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(new DaemonThreads("idle-guard"));

  private final Map<Lab, Use> uses = new HashMap<>();
  private final LongSupplier nanos;
  private final long startNanos;

  /** When a client last used the cluster of one workspace. */
  private final class Use {
    final ClientRequestCounts requests = new ClientRequestCounts();
    long lastNanos = startNanos;
  }

  /**
   * Starts to watch the lab.
   *
   * @param limit the longest time without a command or a client's request; zero for no limit
   */
  public IdleShutdown(Lab lab, Duration limit) {
    this(lab, limit, System::nanoTime);
    if (!limit.isZero()) {
      long every = Math.max(1, limit.toMillis() / POLLS_PER_LIMIT);
      var unused =
          PeriodicTask.withFixedDelay(timer, this::poll, every, every, TimeUnit.MILLISECONDS);
    }
  }

  /** Without the timer: the caller calls {@link #poll}. */
  public IdleShutdown(Lab lab, Duration limit, LongSupplier nanos) {
    this.lab = lab;
    this.limit = limit;
    this.nanos = nanos;
    this.startNanos = nanos.getAsLong();
  }

  /** Stops each cluster that has been idle for too long. Not thread-safe. */
  public void poll() {
    List<Lab> workspaces = lab.workspaces().all();
    uses.keySet().retainAll(workspaces);
    workspaces.forEach(one -> poll(one, uses.computeIfAbsent(one, any -> new Use())));
  }

  private void poll(Lab lab, Use use) {
    try {
      Optional<Cluster> cluster = lab.cluster();
      if (cluster.isEmpty() || lab.lifecycle().joined().isPresent()) {
        return;
      }
      if (use.requests.haveChanged(cluster.get())) {
        use.lastNanos = nanos.getAsLong();
      }
      if (nanos.getAsLong() - use.lastNanos < limit.toNanos()
          || lab.idleTime().compareTo(limit) < 0
          || lab.jobs().running()) {
        return;
      }
      String resume =
          lab.extension()
              .active()
              .flatMap(SessionExtension::beforeIdleShutdown)
              .orElseGet(lab.lifecycle()::howToStart);
      lab.lifecycle().down();
      String note =
          "no command ran and no client sent a request for %s: the nodes are down, and the data stays; %s";
      lab.broadcast(new Reply.Note(note.formatted(format(limit), resume)));
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    } catch (UsageException alreadyDown) {
      // Another thread stopped the cluster first.
    } catch (RuntimeException e) {
      LOG.error("failed to stop the idle cluster", e);
    }
  }

  private static String format(Duration time) {
    long minutes = time.toMinutes();
    if (minutes == 0) {
      return time.toMillis() + " ms";
    }
    return English.count(minutes, "minute");
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
