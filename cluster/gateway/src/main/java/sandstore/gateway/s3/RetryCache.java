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
 * Makes a request that a client sends again take effect once. It keeps 8 MiB of answers and 512
 * unsettled commits, in memory, for 15 minutes. Thread-safe.
 */
final class RetryCache {
  private static final Duration LIFETIME = Duration.ofMinutes(15);
  private static final int MAX_BYTES = 8 << 20;
  private static final int ANSWER_BYTES = 700;
  private static final int MAX_UNSETTLED = 512;

  private final Cache<String, S3Response> answers =
      CacheBuilder.newBuilder()
          .concurrencyLevel(1)
          .expireAfterWrite(LIFETIME)
          .maximumWeight(MAX_BYTES)
          .weigher((String id, S3Response answer) -> ANSWER_BYTES + answer.xml().length())
          .build();
  private final Cache<String, S3Request.Action> unsettled =
      CacheBuilder.newBuilder()
          .concurrencyLevel(1)
          .expireAfterWrite(LIFETIME)
          .maximumSize(MAX_UNSETTLED)
          .build();
  private final LoadingCache<String, ReentrantLock> locks =
      CacheBuilder.newBuilder().weakValues().build(CacheLoader.from(() -> new ReentrantLock()));

  /**
   * Runs the action, unless an earlier request with this id has succeeded or has an unknown
   * outcome. It waits for one that still runs.
   */
  S3Response once(String id, S3Request request, S3Request.Action action)
      throws IOException, InterruptedException {
    // Another client means another start of the cluster, which may have other data.
    String key =
        SignatureV4.hash(
            (System.identityHashCode(request.store) + id).getBytes(StandardCharsets.UTF_8));
    return alone(key, request, r -> answer(key, r, action));
  }

  /** Runs one action with this id at a time. */
  S3Response alone(String id, S3Request request, S3Request.Action action)
      throws IOException, InterruptedException {
    ReentrantLock lock = locks.getUnchecked(id);
    if (lock.isLocked() && request.takesLong) {
      request.sender.keepAlive();
    }
    lock.lockInterruptibly();
    try {
      return action.run(request);
    } finally {
      lock.unlock();
    }
  }

  private S3Response answer(String key, S3Request request, S3Request.Action action)
      throws IOException, InterruptedException {
    S3Response response = answers.getIfPresent(key);
    S3Request.Action commit = unsettled.asMap().remove(key);
    request.repeated |= response != null || commit != null;
    try {
      if (response == null) {
        response = commit == null ? action.run(request) : request.commit(commit);
        answers.put(key, response);
      }
      return response;
    } catch (UnknownOutcome e) {
      if (request.commit != null) {
        unsettled.put(key, request.commit);
      }
      throw e;
    }
  }
}
