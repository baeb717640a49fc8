package sandstore.wire.events;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import sandstore.wire.clock.RealTime;
import sandstore.wire.transport.TokenBucket;

/** Limits events per second, separately for each key, and counts the skipped ones. Thread-safe. */
@RealTime("it limits the real work for events")
public final class EventSampler<K> {
  private final long flushNanos;
  private final Map<K, Sample> samples = new HashMap<>();

  private static final class Sample {
    final TokenBucket bucket;
    int skipped;
    long firstSkippedNanos;

    Sample(int tokens) {
      this.bucket = new TokenBucket(tokens);
    }

    void skip(long nanos) {
      if (skipped++ == 0) {
        firstSkippedNanos = nanos;
      }
    }

    int takeSkipped() {
      int taken = skipped;
      skipped = 0;
      return taken;
    }
  }

  /** The number of skipped events of one key. */
  record Skipped<K>(K key, int count) {}

  /** A process explains so many chunks at once, so that the reasons of a lesson's files all fit. */
  private static final int CHUNK_BURST = 400;

  /** The burst is available again after this time, which makes 10 chunks a second. */
  private static final int CHUNK_REFILL_SECONDS = 40;

  /**
   * @param flushNanos how long {@link #due} lets a count wait
   */
  public EventSampler(long flushNanos) {
    this.flushNanos = flushNanos;
  }

  /**
   * Decides whether to report an event.
   *
   * @param perSecond at least 1
   * @return -1 to skip it; otherwise how many were skipped since the last reported one
   */
  public int admit(K key, int perSecond, long nanos) {
    return admit(key, perSecond, 1, nanos);
  }

  /** The same, with a burst of events that is available again after some seconds. */
  synchronized int admit(K key, int burst, int refillSeconds, long nanos) {
    Sample sample = samples.computeIfAbsent(key, k -> new Sample(burst));
    if (!sample.bucket.take(1, burst, nanos / refillSeconds)) {
      sample.skip(nanos);
      return -1;
    }
    return sample.takeSkipped();
  }

  /** Counts an event as skipped. */
  synchronized void skip(K key, long nanos) {
    samples.computeIfAbsent(key, k -> new Sample(0)).skip(nanos);
  }

  /** Returns the number of skipped events, and resets it. */
  synchronized int takeSkipped(K key) {
    Sample sample = samples.get(key);
    return sample == null ? 0 : sample.takeSkipped();
  }

  /** Returns and resets the counts that have waited for the flush time. */
  synchronized List<Skipped<K>> due(long nanos) {
    List<Skipped<K>> due = new ArrayList<>();
    samples.forEach((key, sample) -> {
      if (sample.skipped > 0 && nanos - sample.firstSkippedNanos >= flushNanos) {
        due.add(new Skipped<>(key, sample.takeSkipped()));
      }
    });
    return due;
  }

  /** Decides whether to report why a chunk takes its way. Each key has a limit of its own. */
  public boolean admitChunk(K key) {
    return admit(key, CHUNK_BURST, CHUNK_REFILL_SECONDS, System.nanoTime()) >= 0;
  }
}
