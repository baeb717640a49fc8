// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.hash.Hashing;
import com.google.common.primitives.Bytes;
import com.google.common.util.concurrent.RateLimiter;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import sandstore.OnProcesses;
import sandstore.client.Call;
import sandstore.client.ObjectChange;
import sandstore.client.ObjectClient;
import sandstore.client.ObjectName;
import sandstore.client.Progress;
import sandstore.client.Sandstore;
import sandstore.proto.CommitFile;
import sandstore.proto.Failure;
import sandstore.wire.DefiniteFailure;

/**
 * A platform restarts one node after the other, each as soon as the one before is ready. The
 * timeout is long, because a test judges no duration; {@code -Droll.timeout=10} tries the default.
 */
@Tag("slow")
@Isolated
@OnProcesses
final class RollingRestartTest extends JoinedLab {
  private static final Duration TIMEOUT =
      Duration.ofSeconds(Long.getLong("roll.timeout", BOUND.toSeconds()));
  private static final int ROLLS = Integer.getInteger("roll.rounds", 1);

  /** So many uploads wait for their commits. Nodes go and come between the two steps. */
  private static final int OPEN_UPLOADS = 20;

  private final Queue<CommitFile> uploads = new ArrayDeque<>(); // used by one client
  private final Map<String, byte[]> acknowledged = new ConcurrentHashMap<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private volatile boolean rolled;

  private interface Step {
    void run(int number) throws InterruptedException;
  }

  @AfterEach
  void stopClients() {
    threads.shutdownNow();
  }

  @Test
  void noOperationFailsAndNoWriteIsLost() throws Exception {
    nodes.deploy(3);
    List<Process> loops = found(3);
    try (Sandstore store = Sandstore.builder().timeout(TIMEOUT).connect(nodes.folder)) {
      store.makeFolder("/bucket");
      store.put(new byte[0], "/log");
      acknowledged.put("/log", new byte[0]);
      List<Future<Integer>> clients =
          List.of(
              repeat(number -> putStream(store, number)),
              repeat(number -> append(store, number)),
              repeat(number -> putObject(store, number)),
              repeat(number -> putSmall(store, number)));
      for (int restart = 0; restart < 3 * ROLLS; restart++) {
        int number = 1 + restart % 3;
        int before = acknowledged.size();
        loops.get(number - 1).destroy();
        assertThat(loops.get(number - 1).waitFor()).isZero();
        await()
            .atMost(BOUND)
            .until(() ->
                acknowledged.size() > before + 4 || clients.stream().anyMatch(Future::isDone));
        loops.set(number - 1, nodes.startNode(number));
        await().atMost(BOUND).until(() -> nodes.isReady(number));
      }
      rolled = true;
      for (Future<Integer> client : clients) {
        assertThat(client.get()).isPositive();
      }
      for (var file : acknowledged.entrySet()) {
        assertThat(store.get(file.getKey())).as(file.getKey()).isEqualTo(file.getValue());
      }
    }
  }

  /** Repeats a step until the roll has ended, and returns how often. A failure ends it. */
  private Future<Integer> repeat(Step step) {
    return threads.submit(() -> {
      RateLimiter rate = RateLimiter.create(2);
      int number = 0;
      while (!rolled) {
        rate.acquire();
        step.run(number++);
      }
      return number;
    });
  }

  private static byte[] bytes(int seed, int length) {
    byte[] bytes = new byte[length];
    new Random(seed).nextBytes(bytes);
    return bytes;
  }

  private void putStream(Sandstore store, int number) throws InterruptedException {
    byte[] bytes = bytes(number, 200_000);
    store.put(new ByteArrayInputStream(bytes), "/stream-" + number);
    acknowledged.put("/stream-" + number, bytes);
    assertThat(store.get("/stream-" + number / 2)).isEqualTo(bytes(number / 2, bytes.length));
  }

  private void append(Sandstore store, int number) throws InterruptedException {
    byte[] bytes = bytes(number, 1000);
    Call call = new Call(Optional.empty(), TIMEOUT, false);
    store.client().append(new ByteArrayInputStream(bytes), "/log", call, Progress.NONE);
    acknowledged.merge("/log", bytes, Bytes::concat);
  }

  private void putObject(Sandstore store, int number) throws InterruptedException {
    ObjectClient objects = store.client().objects(TIMEOUT);
    byte[] bytes = bytes(number, 100_000);
    ObjectName name = new ObjectName("/bucket", "object-" + number);
    uploads.add(objects.upload(name, new ByteArrayInputStream(bytes), bytes.length));
    if (uploads.size() > OPEN_UPLOADS) {
      CommitFile oldest = uploads.remove();
      objects.send(ObjectChange.put(oldest, Map.of(), null));
      acknowledged.put(oldest.getPath(), bytes(number - OPEN_UPLOADS, bytes.length));
    }
  }

  /** As the S3 gateway does: with its commit, or else by an upload. */
  private void putSmall(Sandstore store, int number) throws InterruptedException {
    ObjectClient objects = store.client().objects(TIMEOUT);
    byte[] bytes = bytes(number, 1000);
    ObjectName name = new ObjectName("/bucket", "small-" + number);
    try {
      objects.send(
          ObjectChange.putSmall(
              name, bytes, Hashing.sha256().hashBytes(bytes).asBytes(), Map.of()));
    } catch (DefiniteFailure e) {
      if (e.code() != Failure.Code.BAD_REQUEST) {
        throw e;
      }
      objects.send(
          ObjectChange.put(
              objects.upload(name, new ByteArrayInputStream(bytes), bytes.length), Map.of(), null));
    }
    acknowledged.put(name.path(), bytes);
  }
}
