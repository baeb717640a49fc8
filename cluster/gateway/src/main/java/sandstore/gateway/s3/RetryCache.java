package sandstore.gateway.s3;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import sandstore.gateway.auth.SignatureV4;
import sandstore.wire.UnknownOutcome;

/**
 * Makes a request that a client sends again take effect once. It keeps answers in memory, for 15
 * minutes and up to 8 MiB. Thread-safe.
 */
final class RetryCache {
  private static final int MAX_BYTES = 8 << 20;
  private static final int ENTRY_BYTES = 700;
  private static final int OPEN_COMMIT_BYTES = 32 << 10;

  /**
   * @param action gives the first answer again, or settles the first commit
   */
  private record Entry(S3Request.Action action, int bytes) {}

  private final Cache<String, Entry> entries =
      CacheBuilder.newBuilder()
          .concurrencyLevel(1)
          .expireAfterWrite(Duration.ofMinutes(15))
          .maximumWeight(MAX_BYTES)
          .weigher((String id, Entry entry) -> entry.bytes)
          .build();
  private final LoadingCache<String, ReentrantLock> locks =
      CacheBuilder.newBuilder().weakValues().build(CacheLoader.from(() -> new ReentrantLock()));

  /**
   * Runs the action, unless an earlier request with this id has an answer or an unknown outcome. It
   * waits for one that still runs.
   */
  S3Response once(String id, S3Request request, S3Request.Action action)
      throws IOException, InterruptedException {
    // Another client means another start of the cluster, which may have other data.
    String key =
        SignatureV4.hash(
            (System.identityHashCode(request.store) + id).getBytes(StandardCharsets.UTF_8));
    ReentrantLock lock = locks.getUnchecked(key);
    lock.lockInterruptibly();
    try {
      Entry earlier = entries.asMap().remove(key);
      request.repeated |= earlier != null;
      S3Response response = earlier == null ? action.run(request) : request.commit(earlier.action);
      entries.put(key, new Entry(again -> response, ENTRY_BYTES + response.xml().length()));
      return response;
    } catch (UnknownOutcome e) {
      if (request.commit != null) {
        entries.put(key, new Entry(request.commit, OPEN_COMMIT_BYTES));
      }
      throw e;
    } finally {
      lock.unlock();
    }
  }
}
