package sandstore.wire;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import sandstore.proto.HeldFate;
import sandstore.proto.RpcDetail;

/**
 * The held messages of one process, and the hold rules. When a rule is removed, its messages are
 * delivered, oldest first. No message is forgotten. Thread-safe.
 *
 * <p>The tap learns of a hold before the message can be released. This class never calls the tap
 * under its lock.
 */
public final class MessageHolds {
  /** A held message. It is delivered or dropped at most once. */
  public interface Message {
    void deliver();

    void drop();

    /** Returns a duplicate, or nothing if this kind of message cannot be duplicated. */
    default Optional<Copy> copy() {
      return Optional.empty();
    }
  }

  /** A copy and the call that it makes. */
  public record Copy(RpcTap.Rpc rpc, Message message) {}

  private record Held(HeldRpc rpc, Message message, RpcTap tap) {}

  static final int MAX_HELD = 1_000;

  private final TreeMap<Long, Held> held = new TreeMap<>();
  private final Set<Long> unreported = new HashSet<>();
  private volatile HoldRules rules = HoldRules.NONE;
  private volatile List<HeldRpc> list = List.of();
  private long last;

  /** Replaces the rules, and delivers the messages that they no longer hold. */
  public void setRules(HoldRules newRules) {
    rules = newRules;
    for (HeldRpc rpc : list()) {
      if (!matchesRule(rpc)) {
        release(rpc.number(), HeldFate.DELIVERED, "it is held no more");
      }
    }
  }

  private boolean matchesRule(HeldRpc rpc) {
    return rules.matches(rpc.link(), rpc.rpc().kind(), rpc.reply(), rpc.detail());
  }

  public HoldRules rules() {
    return rules;
  }

  /** Whether to hold this message. While {@link #MAX_HELD} messages are held, all others pass. */
  public boolean shouldHold(Link link, String kind, boolean reply, RpcDetail detail) {
    return rules.matches(link, kind, reply, detail) && list.size() < MAX_HELD;
  }

  /** Returns the held messages, oldest first. */
  public List<HeldRpc> list() {
    return list;
  }

  /** Holds a message and returns its number. It may be released before this method returns. */
  public long hold(RpcTap.Rpc rpc, boolean reply, RpcDetail detail, Message message, RpcTap tap) {
    return hold(new Held(new HeldRpc(next(), rpc, reply, detail, 0), message, tap));
  }

  private synchronized long next() {
    return ++last;
  }

  private long hold(Held entry) {
    long number = entry.rpc().number();
    synchronized (this) {
      held.put(number, entry);
      unreported.add(number);
      updateList();
    }
    entry.tap().held(entry.rpc());
    synchronized (this) {
      unreported.remove(number);
      notifyAll();
    }
    if (!matchesRule(entry.rpc())) { // the rule was removed meanwhile
      release(number, HeldFate.DELIVERED, "it is held no more");
    }
    return number;
  }

  private void updateList() {
    list = held.values().stream().map(Held::rpc).toList();
  }

  private synchronized @Nullable Held take(long number) {
    awaitReported(number);
    Held entry = held.remove(number);
    updateList();
    return entry;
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
    for (long number : numbers) {
      if (release(number, fate, "by hand")) {
        done.add(number);
      }
    }
    return done;
  }

  private boolean release(long number, HeldFate fate, String reason) {
    Held entry = take(number);
    if (entry == null) {
      return false;
    }
    entry.tap().released(entry.rpc(), fate, reason);
    if (fate == HeldFate.DELIVERED) {
      entry.message().deliver();
    } else if (fate == HeldFate.DROPPED) {
      entry.message().drop();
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
        HeldRpc second = new HeldRpc(next(), copy.rpc(), rpc.reply(), rpc.detail(), number);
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
