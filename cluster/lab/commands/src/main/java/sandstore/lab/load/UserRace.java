// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.load;

import com.google.common.base.Throwables;
import java.io.InputStream;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletionService;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import sandstore.client.Call;
import sandstore.client.Progress;
import sandstore.client.StoreClient;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.cluster.StoreNames;
import sandstore.lab.cluster.clients.UnrecordedClient;
import sandstore.proto.Failure;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.transport.DaemonThreads;

/**
 * Users who begin together, and must each update one shared file once. A user reads the file's
 * etag, and writes only if it is unchanged. So of those who read together, one wins, and the others
 * retry. This is the load of Brooker's "Exponential Backoff and Jitter".
 */
final class UserRace {

  private static final long TICK_MILLIS = 200;

  private final Cluster cluster;
  private final UserSettings settings;
  private final AtomicInteger attempts = new AtomicInteger();
  private final AtomicInteger done = new AtomicInteger();

  UserRace(Cluster cluster, UserSettings settings) {
    this.cluster = cluster;
    this.settings = settings;
  }

  /**
   * Returns when each user has won. Then it removes the file.
   *
   * @param progress gets the number of users who are done
   * @throws StoreException if a call fails for another reason than the race
   */
  UserTotals run(IntConsumer progress) throws InterruptedException {
    try (UnrecordedClient connection = cluster.openClient("users")) {
      StoreClient client = connection.client();
      String path =
          StoreNames.of(cluster)
              .claim(client, "/race", Call.DEFAULT, name -> write(client, name, 0));
      UserTotals totals = race(client, path, progress);
      client.remove(path, false, Call.DEFAULT);
      return totals;
    }
  }

  private UserTotals race(StoreClient client, String path, IntConsumer progress)
      throws InterruptedException {
    ExecutorService threads =
        Executors.newFixedThreadPool(settings.count(), new DaemonThreads("user"));
    try {
      AtomicLong began = new AtomicLong();
      CyclicBarrier start =
          new CyclicBarrier(settings.count(), () -> began.set(cluster.clock().nanos()));
      CompletionService<Long> users = new ExecutorCompletionService<>(threads);
      for (int user = 1; user <= settings.count(); user++) {
        Random random = settings.random(user);
        var _ =
            users.submit(() -> {
              start.await();
              return update(client, path, random);
            });
      }
      long ended = Long.MIN_VALUE;
      for (int left = settings.count(); left > 0; ) {
        Future<Long> next = users.poll(TICK_MILLIS, TimeUnit.MILLISECONDS);
        if (next != null) {
          ended = Math.max(ended, next.get());
          left--;
        }
        progress.accept(done.get());
      }
      return new UserTotals(
          settings.count(), attempts.get(), done.get(), (ended - began.get()) / 1e9);
    } catch (ExecutionException e) {
      Throwables.throwIfUnchecked(Objects.requireNonNull(e.getCause()));
      throw new IllegalStateException(e);
    } finally {
      threads.shutdownNow();
    }
  }

  /** Returns the time of the success. */
  private long update(StoreClient client, String path, Random random) throws InterruptedException {
    for (int failures = 1; ; failures++) {
      long etag = client.stat(path, Call.DEFAULT).getInfo().getEtag();
      attempts.incrementAndGet();
      try {
        write(client, path, etag);
        done.incrementAndGet();
        return cluster.clock().nanos();
      } catch (DefiniteFailure e) {
        if (e.code() != Failure.Code.ETAG_MISMATCH) {
          throw e;
        }
      }
      cluster.clock().sleep(settings.pause(cluster, failures, random));
    }
  }

  private static void write(StoreClient client, String path, long ifEtag)
      throws InterruptedException {
    client.put(InputStream.nullInputStream(), 0, path, ifEtag, Call.DEFAULT, Progress.NONE);
  }
}
