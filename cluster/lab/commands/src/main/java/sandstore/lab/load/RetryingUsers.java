// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import sandstore.client.Call;
import sandstore.client.Progress;
import sandstore.client.StoreClient;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.cluster.StoreNames;
import sandstore.lab.cluster.clients.UnrecordedClient;
import sandstore.proto.Event;
import sandstore.proto.LoadMeasured;
import sandstore.wire.StoreException;
import sandstore.wire.transport.DaemonThreads;

/**
 * Users who each save a small file every few seconds, and retry until that succeeds. Each second
 * becomes one event. Thread-safe.
 */
final class RetryingUsers implements AutoCloseable {

  private static final String WANTED_FOLDER = "/users";

  /** An attempt that is refused at once would otherwise take a whole processor. */
  private static final long MIN_PAUSE_MILLIS = 20;

  private static final Call ATTEMPT = new Call(Optional.empty(), Duration.ofSeconds(1), false);

  private final Cluster cluster;
  private final AtomicInteger attempts = new AtomicInteger();
  private final AtomicInteger succeeded = new AtomicInteger();
  private final Set<String> retrying = ConcurrentHashMap.newKeySet();
  private String folder = WANTED_FOLDER;
  private @Nullable Runnable stop;
  private int count;
  private long beganNanos;
  private long endedNanos;

  RetryingUsers(Cluster cluster) {
    this.cluster = cluster;
  }

  synchronized boolean running() {
    return stop != null;
  }

  /** The folder of the latest start. */
  synchronized String folder() {
    return folder;
  }

  /** The totals of the latest start. */
  synchronized UserTotals totals() {
    long end = running() ? cluster.clock().nanos() : endedNanos;
    return new UserTotals(count, attempts.get(), succeeded.get(), (end - beganNanos) / 1e9);
  }

  /** Does nothing if the users already run. */
  void start(UserSettings settings) throws InterruptedException {
    if (!running()) {
      // Outside the lock, because a stopped clock delays this request.
      startThreads(
          StoreNames.of(cluster).claimFolder(cluster.client(), WANTED_FOLDER, Call.DEFAULT),
          settings);
    }
  }

  private void sleep(long millis) throws InterruptedException {
    cluster.clock().sleep(Duration.ofMillis(millis));
  }

  private synchronized void startThreads(String newFolder, UserSettings settings) {
    if (running()) {
      return;
    }
    folder = newFolder;
    retrying.clear();
    attempts.set(0);
    succeeded.set(0);
    count = settings.count();
    beganNanos = cluster.clock().nanos();
    UnrecordedClient connection = cluster.openClient("users");
    ExecutorService threads = Executors.newFixedThreadPool(count + 1, new DaemonThreads("user"));
    stop =
        () -> {
          threads.shutdownNow();
          connection.close();
        };
    threads.execute(this::measure);
    IntStream.rangeClosed(1, count)
        .forEach(user ->
            threads.execute(() -> work(connection.client(), newFolder, user, settings, threads)));
  }

  private void work(
      StoreClient client, String in, int user, UserSettings settings, ExecutorService threads) {
    Random random = settings.random(user);
    long think = settings.thinkMillis();
    String path = in + "/user" + user;
    try {
      sleep(think * (user - 1) / settings.count());
      while (!threads.isShutdown()) {
        for (int failures = 1; !save(client, path) && !threads.isShutdown(); failures++) {
          retrying.add(path);
          sleep(Math.max(MIN_PAUSE_MILLIS, settings.pause(cluster, failures, random).toMillis()));
        }
        retrying.remove(path);
        sleep(think / 2 + random.nextLong(think));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean save(StoreClient client, String path) throws InterruptedException {
    byte[] bytes = (path + " at " + Instant.now() + "\n").getBytes(UTF_8);
    attempts.incrementAndGet();
    try {
      client.put(new ByteArrayInputStream(bytes), bytes.length, path, null, ATTEMPT, Progress.NONE);
      succeeded.incrementAndGet();
      return true;
    } catch (StoreException e) {

      return false;
    }
  }

  private void measure() {
    int steadySeconds = 0;
    int attemptsBefore = 0;
    int okBefore = 0;
    try {
      while (!Thread.currentThread().isInterrupted()) {
        long faults = cluster.view().faultVersion();
        sleep(1_000);
        steadySeconds = faults == cluster.view().faultVersion() ? steadySeconds + 1 : 0;
        int allAttempts = attempts.get();
        int allOk = succeeded.get();
        cluster
            .labEvents()
            .report(
                Event.newBuilder()
                    .setLoadMeasured(
                        LoadMeasured.newBuilder()
                            .setAttempts(allAttempts - attemptsBefore)
                            .setOk(allOk - okBefore)
                            .setRetrying(retrying.size())
                            .setSteadySeconds(steadySeconds)
                            .build()));
        attemptsBefore = allAttempts;
        okBefore = allOk;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public synchronized void close() {
    if (stop != null) {
      stop.run();
      endedNanos = cluster.clock().nanos();
      stop = null;
    }
  }
}
