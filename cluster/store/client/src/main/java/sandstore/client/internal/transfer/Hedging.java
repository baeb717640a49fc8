package sandstore.client.internal.transfer;

import com.google.common.collect.EvictingQueue;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import sandstore.wire.part.PartAdvisor;
import sandstore.wire.settings.Timing;

/**
 * Decides when to send a read to a second replica (Dean and Barroso, "The Tail at Scale", CACM
 * 2013). By default it hedges after the 95th percentile of recent latencies. It hedges at most one
 * read in twenty, so that a slow cluster does not get twice the load. Thread-safe.
 */
public final class Hedging {
  /** All reads, those that were hedged, and those in which the hedge replied first. */
  public record Counts(long reads, long hedges, long won) {}

  static final int READS_PER_HEDGE = 20;

  private static final int MAX_SAMPLES = 128;
  private static final int MAX_SAMPLES_OF_NODE = 16;
  private static final int MIN_SAMPLES = 8;

  /** The delay while there are too few samples. */
  private static final Duration DEFAULT_DELAY = Duration.ofMillis(100);

  private static final Duration MIN_DELAY = Duration.ofMillis(10);

  /** The maximum number of unused hedges that are saved for later. */
  private static final int MAX_BURST = 5;

  /** Off only for a comparison. Reads then also do not avoid replicas that were slow. */
  public volatile boolean enabled = true;

  /** Says whether to hedge, and can give a fixed delay. */
  public volatile Timing timing = Timing.DEFAULT;

  /** Can choose the replica and the delay. The budget holds all the same. */
  public volatile PartAdvisor parts = PartAdvisor.NONE;

  private final Map<String, Queue<Double>> recentOfNodes = new HashMap<>();
  private final Deque<Long> recentNanos = new ArrayDeque<>();
  private int saved = READS_PER_HEDGE;
  private long reads;
  private long hedges;
  private long won;

  /** Counts a new read. Returns how long to wait before a hedge. */
  public synchronized Duration begin() {
    reads++;
    saved = Math.min(saved + 1, MAX_BURST * READS_PER_HEDGE);
    return timing.hedgeAfter().orElseGet(this::usualLatency);
  }

  /** Whether reads hedge, and avoid replicas that were slow. */
  public boolean isOn() {
    return enabled && timing.hedges();
  }

  private Duration usualLatency() {
    if (recentNanos.size() < MIN_SAMPLES) {
      return DEFAULT_DELAY;
    }
    long[] sorted = recentNanos.stream().mapToLong(n -> n).sorted().toArray();
    long p95 = sorted[(int) Math.ceil(sorted.length * 0.95) - 1];
    return Duration.ofNanos(Math.max(p95, MIN_DELAY.toNanos()));
  }

  /** Takes one hedge from the budget. Returns false if none is left. */
  public synchronized boolean take() {
    if (!isOn() || saved < READS_PER_HEDGE) {
      return false;
    }
    saved -= READS_PER_HEDGE;
    hedges++;
    return true;
  }

  /**
   * Records the latency of a read.
   *
   * @param second whether the hedge replied first
   */
  public synchronized void answered(long nanos, boolean second) {
    won += second ? 1 : 0;
    recentNanos.add(nanos);
    if (recentNanos.size() > MAX_SAMPLES) {
      recentNanos.remove();
    }
  }

  /**
   * Records how long the client has waited for a node, also if another one was quicker. Only a part
   * needs that.
   */
  public synchronized void waitedFor(String node, double millis) {
    recentOfNodes
        .computeIfAbsent(node, name -> EvictingQueue.create(MAX_SAMPLES_OF_NODE))
        .add(millis);
  }

  /** The last such times, oldest first. */
  public synchronized List<Double> recentMillis(String node) {
    return List.copyOf(recentOfNodes.getOrDefault(node, new ArrayDeque<>()));
  }

  public synchronized Counts counts() {
    return new Counts(reads, hedges, won);
  }
}
