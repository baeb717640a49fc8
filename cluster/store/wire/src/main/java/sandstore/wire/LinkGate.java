package sandstore.wire;

import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import sandstore.proto.LinkRule;
import sandstore.wire.clock.ClusterClock;
import sandstore.wire.transport.DaemonThreads;

/**
 * Every message of a process leaves through this gate. It has the current link rules, and keeps the
 * delayed messages of each link in order.
 */
public final class LinkGate {
  private volatile LinkRules rules = LinkRules.NONE;
  private final Map<Link, long[]> lastDue = new ConcurrentHashMap<>();

  /** For the links whose rule has a seed. A generator starts again when its link's rule changes. */
  private final Map<Link, SplittableRandom> generators = new ConcurrentHashMap<>();

  private final ScheduledThreadPoolExecutor timer;
  private final MessageHolds holds = new MessageHolds();
  final LinkBandwidth bandwidth = new LinkBandwidth(() -> rules.sites());

  private final ClusterClock clock;

  /** Creates a gate on real time. */
  public LinkGate() {
    this(ClusterClock.REAL);
  }

  /** Creates a gate whose messages, delays and timeouts follow this clock. */
  public LinkGate(ClusterClock clock) {
    this.clock = clock;
    timer = new ScheduledThreadPoolExecutor(1, new DaemonThreads("link-delay"));
    timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
  }

  /** Applies these rules from the next message on. Delayed messages keep their delay. */
  public void obey(LinkRules newRules) {
    LinkRules before = rules;
    rules = newRules;
    generators.keySet().removeIf(link -> !before.ruleOf(link).equals(newRules.ruleOf(link)));
  }

  public ClusterClock clock() {
    return clock;
  }

  public LinkRules rules() {
    return rules;
  }

  /** Returns the held messages. Hold rules apply before link rules. */
  public MessageHolds holds() {
    return holds;
  }

  /** Runs a task after a delay. */
  Future<?> schedule(long nanos, Runnable run) {
    return timer.schedule(run, Math.max(0, nanos), TimeUnit.NANOSECONDS);
  }

  /** Decides what happens to the next message on a link. */
  public LinkRules.Decision decide(Link link) {
    LinkRules now = rules;
    if (now.isEmpty()) {
      return LinkRules.Decision.PASSES;
    }
    LinkRule rule = now.ruleOf(link);
    if (!rule.hasSeed()) {
      return draw(now, link, ThreadLocalRandom.current());
    }
    SplittableRandom random =
        generators.computeIfAbsent(
            link,
            unused ->
                new SplittableRandom(rule.getSeed() ^ ((long) link.toString().hashCode() << 32)));
    synchronized (random) {
      return draw(now, link, random);
    }
  }

  private static LinkRules.Decision draw(LinkRules rules, Link link, RandomGenerator random) {
    return rules.decide(link, random.nextDouble(), random.nextDouble());
  }

  /** Returns the {@link System#nanoTime} at which a new message may leave. A link is FIFO. */
  private long due(Link link, long delayMillis) {
    long now = System.nanoTime();
    if (delayMillis == 0 && lastDue.isEmpty()) {
      return now;
    }
    long[] last = lastDue.computeIfAbsent(link, l -> new long[] {now});
    synchronized (last) {
      last[0] = Math.max(last[0], now + TimeUnit.MILLISECONDS.toNanos(delayMillis));
      return last[0];
    }
  }

  /** Sends the messages of one call in one direction in order, each after its delay. */
  public final class DelayQueue {
    private static final int FULL = 16;
    private final Link link;
    private final Queue<Runnable> waiting = new ArrayDeque<>();

    public DelayQueue(Link link) {
      this.link = link;
    }

    /** Runs {@code send} after the delay and after all earlier messages; at once if possible. */
    public synchronized void send(long delayMillis, Runnable send) {
      long wait = due(link, delayMillis) - System.nanoTime();
      if (waiting.isEmpty() && wait <= 0) {
        send.run();
      } else {
        waiting.add(send);
        var unused = schedule(wait, this::sendNext);
      }
    }

    private synchronized void sendNext() {
      waiting.remove().run(); // each message has scheduled one call
    }

    /** Whether the sender should pause. */
    public synchronized boolean isFull() {
      return waiting.size() >= FULL;
    }
  }
}
