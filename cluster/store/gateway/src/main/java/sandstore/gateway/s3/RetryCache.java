package sandstore.gateway.s3;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import com.google.common.util.concurrent.Striped;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantLock;
import sandstore.gateway.auth.BodyLookahead;
import sandstore.gateway.protocol.S3Error;
import sandstore.proto.Failure;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.UnknownOutcome;
import sandstore.wire.clock.RealTime;

/**
 * Makes a request that a client sends again take effect once. It keeps 8 MiB of answers and 512
 * unsettled commits, in memory, for 15 minutes. Thread-safe.
 *
 * <p>An id alone proves nothing: forked processes repeat their ids. A request is a retry only if
 *
 * <ul>
 *   <li>its id and its headers are equal (see {@link RequestIdentity}),
 *   <li>its content is equal, and
 *   <li>the client does not mark it as a first attempt.
 * </ul>
 */
@RealTime("outside clients retry in real time")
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
          .weigher((String id, S3Response answer) -> weight(answer))
          .build();
  private final Cache<String, S3Request.Action> unsettled =
      CacheBuilder.newBuilder()
          .concurrencyLevel(1)
          .expireAfterWrite(LIFETIME)
          .maximumSize(MAX_UNSETTLED)
          .build();

  /** For each identity, the start of its keys in the two caches. The content's hash follows. */
  private final Cache<String, String> prefixes =
      CacheBuilder.newBuilder()
          .concurrencyLevel(1)
          .expireAfterWrite(LIFETIME)
          .maximumSize(MAX_BYTES / ANSWER_BYTES + MAX_UNSETTLED)
          .build();

  private final AtomicLong nextPrefix = new AtomicLong();

  /** First attempts share the lock of their identity. A retry waits for all of them. */
  private final Striped<ReadWriteLock> attempts = Striped.lazyWeakReadWriteLock(1 << 30);

  private final LoadingCache<String, ReentrantLock> locks =
      CacheBuilder.newBuilder().weakValues().build(CacheLoader.from(() -> new ReentrantLock()));

  /**
   * Runs the action, unless an earlier attempt of this request has succeeded or has an unknown
   * outcome. It waits for one that still runs.
   */
  S3Response once(String id, S3Request request, S3Request.Action action)
      throws IOException, InterruptedException {
    String identity = RequestIdentity.of(id, request);
    ReadWriteLock lock = attempts.get(identity);
    return locked(
        RequestIdentity.isFirstAttempt(request) ? lock.readLock() : lock.writeLock(),
        request,
        r -> answer(identity, r, action));
  }

  /** A form can ask for a long redirect. */
  private static int weight(S3Response answer) {
    return ANSWER_BYTES
        + answer.xml().length()
        + answer.headers().getOrDefault("location", "").length();
  }

  /** Runs one action with this id at a time. */
  S3Response alone(String id, S3Request request, S3Request.Action action)
      throws IOException, InterruptedException {
    return locked(locks.getUnchecked(id), request, action);
  }

  private static S3Response locked(Lock lock, S3Request request, S3Request.Action action)
      throws IOException, InterruptedException {
    if (!lock.tryLock()) {
      if (request.takesLong) {
        request.sender.offerEarlyId(() -> EarlyVersionId.running(request));
        request.sender.keepAlive(true);
      }
      lock.lockInterruptibly();
    }
    try {
      return action.run(request);
    } finally {
      lock.unlock();
    }
  }

  private S3Response answer(String identity, S3Request request, S3Request.Action action)
      throws IOException, InterruptedException {
    String prefix = prefixes.getIfPresent(identity);
    if (prefix == null) {
      return runAndRecord(identity, request, action);
    }
    boolean first = RequestIdentity.isFirstAttempt(request);
    try (BodyLookahead body = new BodyLookahead(request.signed)) {
      // An operation that reads no body has no hash in its key.
      String key = has(prefix) ? prefix : prefix + contentHash(identity, body, first);
      if (first) {
        // If this attempt fails, its retry must not get the success of an older request.
        answers.invalidate(key);
        unsettled.invalidate(key);
      } else if (has(key)) {
        if (!key.equals(prefix)) {
          body.verify();
        }
        return runAndRecord(identity, request, r -> replay(key, r));
      }
      return runAndRecord(identity, request, action);
    }
  }

  private String contentHash(String identity, BodyLookahead body, boolean first)
      throws IOException {
    try {
      return body.contentHash();
    } catch (IOException | RuntimeException e) {
      if (first) {
        prefixes.invalidate(identity); // its retry could equal any older request
      }
      throw e;
    }
  }

  private boolean has(String key) {
    return answers.getIfPresent(key) != null || unsettled.getIfPresent(key) != null;
  }

  private S3Response replay(String key, S3Request request)
      throws IOException, InterruptedException {
    request.repeated = true;
    S3Request.Action commit = unsettled.asMap().remove(key);
    S3Response response = commit == null ? answers.getIfPresent(key) : request.commit(commit);
    if (response == null) {
      throw S3Error.SERVICE_UNAVAILABLE.unknown("the server has just dropped its earlier attempt.");
    }
    return response;
  }

  private S3Response runAndRecord(String identity, S3Request request, S3Request.Action action)
      throws IOException, InterruptedException {
    try {
      S3Response response = action.run(request);
      answers.put(register(identity, request), response);
      return response;
    } catch (UnknownOutcome e) {
      if (request.commit != null) {
        unsettled.put(register(identity, request), request.commit);
      }
      throw e;
    } catch (DefiniteFailure e) {
      if (e.code() == Failure.Code.STALE_FENCE) { // a retry would replace the newer write
        unsettled.put(
            register(identity, request),
            retry -> {
              throw e;
            });
      }
      throw e;
    }
  }

  /** Returns the key of a request that has run, and renews the lifetime of its prefix. */
  private String register(String identity, S3Request request) {
    String prefix =
        prefixes.asMap().computeIfAbsent(identity, i -> nextPrefix.incrementAndGet() + " ");
    prefixes.put(identity, prefix);
    return prefix + request.signed.contentHash();
  }
}
