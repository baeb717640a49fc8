package sandstore.wire;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import sandstore.proto.HeldFate;
import sandstore.proto.RpcDetail;
import sandstore.wire.clock.ClockState;
import sandstore.wire.clock.ClusterClock;
import sandstore.wire.clock.RealTime;
import sandstore.wire.transport.ActivityPoll;
import sandstore.wire.transport.DaemonThreads;

/**
 * The held messages of one process, and the hold rules. When a rule is removed, its messages are
 * delivered, oldest first. No message is forgotten. Thread-safe.
 *
 * <p>A stopped or slow clock holds messages too. They leave, oldest first, when the clock allows it
 * and no rule matches them. A thread checks that only while there are such messages.
 *
 * <p>The tap learns of a hold before the message can be released. This class never calls the tap
 * under its lock.
 */
public final class MessageHolds {
  /** A held message. It is delivered or dropped at most once. */
  public interface Message {
    void deliver();

    void drop();

    /** Whether the receiver is down, so that {@link #deliver} would only fail the call. */
    default boolean isUndeliverable() {
      return false;
    }

    /** Returns a duplicate, or nothing if this kind of message cannot be duplicated. */
    default Optional<Copy> copy() {
      return Optional.empty();
    }
  }

  /** A copy and the call that it makes. */
  public record Copy(RpcTap.Rpc rpc, Message message) {}

  private record Held(HeldRpc rpc, Message message, RpcTap tap) {}

  static final int MAX_HELD = 1_000;

  private static final long POLL_MILLIS = 5;
  private static final ThreadLocal<Boolean> BY_HAND = ThreadLocal.withInitial(() -> false);

  private final ClusterClock clock;
  private final ActivityPoll clockPoll;
  private final TreeMap<Long, Held> held = new TreeMap<>();
  private final Set<Long> unreported = new HashSet<>();

  /** The messages that only the clock holds. Each stays here until it has left this process. */
  private final Map<Long, Held> forClock = new ConcurrentSkipListMap<>();

  private volatile HoldRules rules = HoldRules.NONE;
  private long last;
  private long lastDueNanos = Long.MIN_VALUE;

  @RealTime("the poll notices that a stopped clock runs again")
  MessageHolds(ClusterClock clock) {
    this.clock = clock;
    var timer = new ScheduledThreadPoolExecutor(1, new DaemonThreads("waiting-messages"));
    timer.setKeepAliveTime(1, TimeUnit.SECONDS);
    timer.allowCoreThreadTimeOut(true);
    clockPoll = new ActivityPoll(timer, POLL_MILLIS, 1, this::followClock);
  }

  /** Replaces the rules, and delivers the messages that neither they nor the clock hold. */
  public void setRules(HoldRules newRules) {
    List<Held> entries;
    synchronized (this) {
      rules = newRules;
      entries = List.copyOf(held.values());
      forClock.values().removeIf(entry -> matchesRule(entry.rpc()));
    }
    entries.forEach(this::releaseIfFree);
  }

  private void releaseIfFree(Held entry) {
    long number = entry.rpc().number();
    synchronized (this) {
      if (matchesRule(entry.rpc()) || !held.containsKey(number)) {
        return;
      }
      if (waitsForClock()) {
        forClock.put(number, entry);
        clockPoll.wake();
        return;
      }
    }
    release(number, HeldFate.DELIVERED, "it is held no more");
  }

  /**
   * Whether a new message may have to wait for the clock. That lasts until the earlier messages
   * have left, so that it cannot overtake them.
   */
  public boolean waitsForClock() {
    return !clock.state().isNormal() || !forClock.isEmpty();
  }

  private void followClock() {
    if (forClock.isEmpty()) {
      return;
    }
    clockPoll.wake();
    ClockState state = clock.state();
    long now = clock.nanos();
    for (Held entry : forClock.values()) {
      if (clock.state().version() != state.version()) {
        return; // for example, the last message has led to a breakpoint
      }
      long number = entry.rpc().number();
      MessageTravel travel = entry.rpc().travel();
      if (entry.message().isUndeliverable()) {
        if (release(number, HeldFate.GIVEN_UP, "its receiver is down")) {
          entry.message().deliver();
        }
      } else if (travel == null ? !state.messagesWait() : travel.isOver(state, now)) {
        release(number, HeldFate.DELIVERED, "the clock runs");
      }
    }
  }

  /** Whether this thread is delivering a message that the user has picked. */
  static boolean isDeliveringByHand() {
    return BY_HAND.get();
  }

  private boolean matchesRule(HeldRpc rpc) {
    return rules.matches(rpc.link(), rpc.rpc().kind(), rpc.reply(), rpc.detail());
  }

  public HoldRules rules() {
    return rules;
  }

  /** Whether a rule holds this message. While {@link #MAX_HELD} messages are held, none does. */
  public boolean shouldHold(Link link, String kind, boolean reply, RpcDetail detail) {
    return rules.matches(link, kind, reply, detail) && count() < MAX_HELD;
  }

  private synchronized int count() {
    return held.size();
  }

  /** Returns the held messages, oldest first. */
  public synchronized List<HeldRpc> list() {
    return held.values().stream().map(Held::rpc).toList();
  }

  /** Holds a message and returns its number. It may be released before this method returns. */
  public long hold(RpcTap.Rpc rpc, boolean reply, RpcDetail detail, Message message, RpcTap tap) {
    return hold(new Held(new HeldRpc(next(), rpc, reply, detail, 0, null), message, tap));
  }

  /**
   * Like {@link #hold}, for a message that {@link #waitsForClock}. There is no limit, because each
   * message has a caller that waits for it.
   */
  public long holdForClock(
      RpcTap.Rpc rpc,
      boolean reply,
      RpcDetail detail,
      ClockWait wait,
      Message message,
      RpcTap tap) {
    HeldRpc waiting;
    synchronized (this) {
      ClockState state = clock.state();
      long now = clock.nanos();
      long nanos = MessageTravel.nanosAt(state.messagesWait() ? 0 : state.rate());
      lastDueNanos = Math.max(lastDueNanos, now + nanos);
      var travel = new MessageTravel(now, lastDueNanos, wait == ClockWait.ROUTINE);
      waiting = new HeldRpc(next(), rpc, reply, detail, 0, travel);
    }
    return hold(new Held(waiting, message, tap));
  }

  private synchronized long next() {
    return ++last;
  }

  private long hold(Held entry) {
    long number = entry.rpc().number();
    synchronized (this) {
      held.put(number, entry);
      unreported.add(number);
    }
    entry.tap().held(entry.rpc());
    synchronized (this) {
      unreported.remove(number);
      notifyAll();
    }
    releaseIfFree(entry);
    return number;
  }

  private synchronized @Nullable Held take(long number) {
    awaitReported(number);
    return held.remove(number);
  }

  /** Makes sure that the tap sees the hold before the release. The wait is short. */
  private synchronized void awaitReported(long number) {
    boolean interrupted = false;
    while (unreported.contains(number)) {
      try {
        wait();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Releases messages.
   *
   * @param fate delivered or dropped
   * @return the numbers of the messages that were still held
   */
  public List<Long> release(Collection<Long> numbers, HeldFate fate) {
    List<Long> done = new ArrayList<>();
    BY_HAND.set(true);
    try {
      for (long number : numbers) {
        if (release(number, fate, "by hand")) {
          done.add(number);
        }
      }
    } finally {
      BY_HAND.remove();
    }
    return done;
  }

  private boolean release(long number, HeldFate fate, String reason) {
    Held entry = take(number);
    if (entry == null) {
      return false;
    }
    try {
      entry.tap().released(entry.rpc(), fate, reason);
      if (fate == HeldFate.DELIVERED) {
        entry.message().deliver();
      } else if (fate == HeldFate.DROPPED) {
        entry.message().drop();
      }
    } finally {
      forClock.remove(number);
    }
    return true;
  }

  /**
   * Duplicates messages, and holds the copies too.
   *
   * @return the numbers of the messages that were duplicated
   */
  public List<Long> copy(Collection<Long> numbers) {
    List<Long> done = new ArrayList<>();
    for (long number : numbers) {
      @Nullable Held original;
      synchronized (this) {
        original = held.get(number);
      }
      Copy copy = original == null ? null : original.message().copy().orElse(null);
      if (original != null && copy != null) {
        HeldRpc rpc = original.rpc();
        HeldRpc second =
            new HeldRpc(next(), copy.rpc(), rpc.reply(), rpc.detail(), number, rpc.travel());
        hold(new Held(second, copy.message(), original.tap()));
        done.add(number);
      }
    }
    return done;
  }

  /** Removes a message whose call was cancelled. */
  public void cancel(long number, String reason) {
    release(number, HeldFate.GIVEN_UP, reason);
  }
}
