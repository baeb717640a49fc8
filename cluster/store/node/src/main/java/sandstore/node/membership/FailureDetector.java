package sandstore.node.membership;

import com.google.common.collect.EvictingQueue;
import com.google.common.primitives.Ints;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import sandstore.proto.Health;
import sandstore.wire.NodeId;
import sandstore.wire.clock.NamedTimer;

/**
 * Derives each peer's health from how long it has been silent. A peer that was never heard is not
 * suspected, because it may be starting. It still becomes dead after the longer timeout. The caller
 * passes in the time. Not thread-safe.
 */
final class FailureDetector {
  /**
   * A peer's health changed. {@code before} is unknown until the peer was alive once. {@code
   * silentMillis} is the time since it was last heard.
   */
  record Change(NodeId peer, Health before, Health health, long silentMillis, String claim) {}

  /**
   * Messages that follow each other more closely belong to one burst, and say nothing about
   * silences.
   */
  private static final int MIN_GAP_MILLIS = 20;

  private static final int MAX_GAPS = 100;

  private static final class Peer {
    final Queue<Integer> gapsMillis = EvictingQueue.create(MAX_GAPS);
    long heardMillis;
    boolean everAlive;
    Health health = Health.HEALTH_UNKNOWN;

    void startsAt(long nowMillis) {
      if (health == Health.HEALTH_UNKNOWN && heardMillis == 0) {
        heardMillis = nowMillis;
      }
    }
  }

  private SuspicionRule rule;
  private final SortedMap<NodeId, Peer> peers = new TreeMap<>();
  private long countsFromMillis = Long.MIN_VALUE;
  private long lastTickMillis = Long.MAX_VALUE;

  FailureDetector(Collection<NodeId> others, SuspicionRule rule) {
    this.rule = rule;
    others.forEach(o -> peers.put(o, new Peer()));
  }

  /** Replaces the rule by one that is made from it. */
  void decideBy(UnaryOperator<SuspicionRule> change) {
    rule = change.apply(rule);
  }

  /** The silence before a new process of the peer says nothing about that process. */
  void forgetGaps(NodeId id) {
    Optional.ofNullable(peers.get(id)).ifPresent(peer -> peer.gapsMillis.clear());
  }

  /** Starts the timeout of the peers that were not heard yet. Call it before the first tick. */
  void begin(long nowMillis) {
    for (Peer peer : peers.values()) {
      if (peer.health == Health.HEALTH_UNKNOWN) {
        peer.heardMillis = nowMillis;
      }
    }
  }

  /**
   * Silence before this time does not count, because the cluster was starting or this node paused.
   */
  void ignoreSilenceBefore(long millis) {
    countsFromMillis = millis;
  }

  /** Updates the set of peers. The timeout of a new peer starts now. */
  void follow(Collection<NodeId> others, long nowMillis) {
    peers.keySet().retainAll(others);
    for (NodeId other : others) {
      peers.computeIfAbsent(other, o -> new Peer()).startsAt(nowMillis);
    }
  }

  List<Change> recordContact(NodeId from, long nowMillis) {
    Peer peer = peers.get(from);
    if (peer == null) {
      return List.of();
    }
    long gap = nowMillis - Math.max(peer.heardMillis, countsFromMillis);
    if (peer.everAlive && gap >= MIN_GAP_MILLIS) {
      peer.gapsMillis.add(Ints.saturatedCast(gap));
    }
    peer.heardMillis = nowMillis;
    return become(from, peer, Health.ALIVE, 0, "");
  }

  /**
   * Like {@link #tick}, but a longer gap since the last call means that this node did not run, and
   * could hear nothing. Otherwise a resumed backup would take over from a healthy primary.
   */
  List<Change> tickUnlessPaused(long nowMillis, long maxGapMillis) {
    if (nowMillis - maxGapMillis > lastTickMillis) {
      ignoreSilenceBefore(nowMillis);
    }
    lastTickMillis = nowMillis;
    return tick(nowMillis);
  }

  List<Change> tick(long nowMillis) {
    List<Change> changes = new ArrayList<>();
    peers.forEach((id, peer) -> {
      long silent = nowMillis - Math.max(peer.heardMillis, countsFromMillis);
      SuspicionRule.Limits limits = rule.limits(id, peer.gapsMillis);
      if (silent >= limits.deadMillis()) {
        changes.addAll(become(id, peer, Health.DEAD, silent, limits.claim()));
      } else if (silent >= limits.suspectMillis() && peer.health != Health.HEALTH_UNKNOWN) {
        changes.addAll(become(id, peer, Health.SUSPECT, silent, limits.claim()));
      }
    });
    return changes;
  }

  /** When each peer's health gets worse if it stays silent. */
  List<NamedTimer> timeouts() {
    List<NamedTimer> timers = new ArrayList<>();
    peers.forEach((id, peer) -> {
      boolean alive = peer.health == Health.ALIVE;
      SuspicionRule.Limits limits = rule.limits(id, peer.gapsMillis);
      long due =
          Math.max(peer.heardMillis, countsFromMillis)
              + (alive ? limits.suspectMillis() : limits.deadMillis());
      if (peer.health != Health.DEAD) {
        var kind = alive ? NamedTimer.Kind.SUSPICION : NamedTimer.Kind.DEATH;
        timers.add(new NamedTimer(kind, id.name(), TimeUnit.MILLISECONDS.toNanos(due)));
      }
    });
    return timers;
  }

  private static List<Change> become(
      NodeId id, Peer peer, Health health, long silent, String claim) {
    if (peer.health == health) {
      return List.of();
    }
    Change change =
        new Change(id, peer.everAlive ? peer.health : Health.HEALTH_UNKNOWN, health, silent, claim);
    peer.everAlive |= health == Health.ALIVE;
    peer.health = health;
    return List.of(change);
  }

  boolean wasEverAlive(NodeId id) {
    Peer peer = peers.get(id);
    return peer != null && peer.everAlive;
  }

  Health of(NodeId id) {
    Peer peer = peers.get(id);
    return peer == null ? Health.HEALTH_UNKNOWN : peer.health;
  }

  long silentMillis(NodeId id, long nowMillis) {
    Peer peer = peers.get(id);
    return peer == null ? Long.MAX_VALUE : nowMillis - peer.heardMillis;
  }
}
