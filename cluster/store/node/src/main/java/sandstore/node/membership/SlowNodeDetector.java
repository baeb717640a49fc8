package sandstore.node.membership;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import sandstore.proto.Waited.For;
import sandstore.wire.NodeId;

/**
 * Detects slow nodes from the latencies that clients report, separately for each kind of request. A
 * node can look healthy from inside and still be useless to clients (Huang et al., "Gray Failure:
 * The Achilles' Heel of Cloud-Scale Systems", HotOS 2017).
 *
 * <ul>
 *   <li>The limit is five times the median of the other nodes' 99th percentiles.
 *   <li>A node becomes slow when more than 1 % of its latencies exceed the limit, over two seconds.
 *   <li>It recovers when its probes stay within the limit for two seconds. This probation doubles
 *       if the node is soon slow again.
 * </ul>
 *
 * <p>The caller passes in the time. Not thread-safe.
 */
final class SlowNodeDetector {
  static final int TIMES_USUAL = 5;

  /** The lowest possible limit, however fast the other nodes are. */
  static final long FLOOR_MICROS = 50_000;

  static final long FOR_MILLIS = 2_000;

  private static final long WINDOW_MILLIS = 10_000;
  private static final long LONGEST_PROBATION_MILLIS = 32_000;
  private static final long SOON_MILLIS = 60_000;
  private static final int MAX_SAMPLES = 512;

  /** Fewer samples are not evidence. */
  private static final int MIN_SAMPLES = 3;

  /** A node became slow, or recovered. */
  record Change(NodeId node, boolean slow, long p99Micros, long limitMicros) {}

  private record Sample(long micros, long atMillis) {}

  private static final class Node {
    final Map<For, Deque<Sample>> waits = new EnumMap<>(For.class);
    boolean slow;
    long limitMicros;
    long changedMillis;
    long probationMillis = FOR_MILLIS;

    void dropUpTo(long millis) {
      waits.values().forEach(samples -> samples.removeIf(w -> w.atMillis() <= millis));
    }

    Stream<Sample> all() {
      return waits.values().stream().flatMap(Deque::stream);
    }
  }

  private final SortedMap<NodeId, Node> nodes = new TreeMap<>();

  private long distanceMicros;

  /**
   * Adds the longest round trip between sites to each limit. A near node needs that, too: it waits
   * for the far one in its chain.
   */
  void allowDistance(long micros) {
    distanceMicros = micros;
  }

  /** Records the latency of a request that ended at {@code atMillis}. */
  void waited(NodeId node, For what, long micros, long atMillis) {
    Node state = nodes.computeIfAbsent(node, n -> new Node());
    Deque<Sample> waits = state.waits.computeIfAbsent(what, w -> new ArrayDeque<>());
    waits.add(new Sample(micros, atMillis));
    if (waits.size() > MAX_SAMPLES) {
      waits.remove();
    }
  }

  /** Drops old samples, evaluates all nodes, and returns the changes. */
  List<Change> judge(long nowMillis) {
    for (Node node : nodes.values()) {
      node.dropUpTo(nowMillis - WINDOW_MILLIS - 1);
    }
    List<Change> changes = new ArrayList<>();
    nodes.forEach((id, node) -> {
      if (node.slow ? recovered(node, nowMillis) : becameSlow(id, node, nowMillis)) {
        node.slow = !node.slow;
        node.changedMillis = nowMillis;
        long p99 = node.waits.values().stream().mapToLong(SlowNodeDetector::p99).max().orElse(0);
        changes.add(new Change(id, node.slow, p99, node.limitMicros));
      }
    });
    return changes;
  }

  List<NodeId> slow() {
    return nodes.entrySet().stream().filter(e -> e.getValue().slow).map(Map.Entry::getKey).toList();
  }

  private boolean becameSlow(NodeId id, Node node, long nowMillis) {
    for (Map.Entry<For, Deque<Sample>> e : node.waits.entrySet()) {
      OptionalLong limit = limit(id, e.getKey());
      if (limit.isPresent() && isOver(e.getValue(), limit.getAsLong())) {
        boolean soon = node.changedMillis > 0 && nowMillis - node.changedMillis < SOON_MILLIS;
        node.probationMillis =
            soon ? Math.min(2 * node.probationMillis, LONGEST_PROBATION_MILLIS) : FOR_MILLIS;
        node.limitMicros = limit.getAsLong();
        return true;
      }
    }
    return false;
  }

  /** Empty if no other node has enough samples for a comparison. */
  private OptionalLong limit(NodeId id, For what) {
    long[] others =
        nodes.entrySet().stream()
            .filter(e -> !e.getKey().equals(id) && !e.getValue().slow)
            .map(e -> e.getValue().waits.getOrDefault(what, new ArrayDeque<>()))
            .filter(waits -> waits.size() >= MIN_SAMPLES)
            .mapToLong(SlowNodeDetector::p99)
            .sorted()
            .toArray();
    return others.length == 0
        ? OptionalLong.empty()
        : OptionalLong.of(
            distanceMicros + Math.max(FLOOR_MICROS, TIMES_USUAL * others[(others.length - 1) / 2]));
  }

  /** Whether several samples, more than 1 %, exceed the limit, and not just in one short burst. */
  private static boolean isOver(Deque<Sample> waits, long limitMicros) {
    List<Sample> over = waits.stream().filter(w -> w.micros() > limitMicros).toList();
    return over.size() >= MIN_SAMPLES
        && over.size() * 100L > waits.size()
        && over.get(over.size() - 1).atMillis() - over.get(0).atMillis() >= FOR_MILLIS;
  }

  /** Whether the probes were fast for long enough, or no client reports on the node any more. */
  private static boolean recovered(Node node, long nowMillis) {
    long lastOver = lastOver(node);
    boolean recovers = isQuick(node, lastOver, nowMillis);
    if (recovers) {
      node.dropUpTo(lastOver); // the old samples must not make it slow again
    }
    return recovers;
  }

  private static long lastOver(Node node) {
    return node.all()
        .filter(w -> w.micros() > node.limitMicros)
        .mapToLong(Sample::atMillis)
        .max()
        .orElse(node.changedMillis);
  }

  private static boolean isQuick(Node node, long lastOver, long nowMillis) {
    long quickSince = node.all().filter(w -> w.atMillis() > lastOver).count();
    boolean quick =
        quickSince >= MIN_SAMPLES
            && nowMillis - Math.max(lastOver, node.changedMillis) >= node.probationMillis;
    boolean forgotten =
        node.all().findAny().isEmpty() && nowMillis - node.changedMillis > WINDOW_MILLIS;
    return quick || forgotten;
  }

  private static long p99(Deque<Sample> waits) {
    long[] sorted = waits.stream().mapToLong(Sample::micros).sorted().toArray();
    return sorted.length == 0 ? 0 : sorted[(int) Math.ceil(sorted.length * 0.99) - 1];
  }
}
