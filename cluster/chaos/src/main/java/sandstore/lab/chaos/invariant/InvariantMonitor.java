package sandstore.lab.chaos.invariant;

import com.google.common.primitives.Longs;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.LoggerFactory;
import sandstore.lab.Lab;
import sandstore.lab.chaos.workload.ClientObservation;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.event.LabEvent;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.InvariantSummary;
import sandstore.proto.InvariantJudged;
import sandstore.wire.error.ErrorText;
import sandstore.wire.transport.DaemonThreads;

/**
 * Checks all invariants of one cluster until it is closed, and publishes each violation as an
 * event. Thread-safe.
 */
public final class InvariantMonitor implements AutoCloseable {
  private static final int MAX_SENTENCES = 20;

  private final Lab lab;
  private final Cluster cluster;
  private final double slack;
  private final List<Tracker> trackers;
  private final AutoCloseable subscription;
  private final Thread ticker;
  private final AtomicLong lost = new AtomicLong();
  private ClusterView before;
  private long lastOrder;
  private volatile long healthySince;
  private volatile long writingSince;

  /** The state of an invariant. */
  public enum State {
    HOLDS,
    BROKEN,
    /** It could not be judged. */
    UNKNOWN
  }

  /**
   * The findings for one invariant.
   *
   * @param sentences how it was broken, or why it could not be judged; the first twenty
   */
  public record Report(String id, String says, State state, List<String> sentences) {}

  private final class Tracker implements InvariantFindings {
    final Invariant invariant;
    State state = State.HOLDS;
    final List<String> sentences = new ArrayList<>();

    Tracker(Invariant invariant) {
      this.invariant = invariant;
    }

    @Override
    public synchronized void broken(String sentence, long... events) {
      if (state != State.BROKEN) {
        sentences.clear(); // drops the reason for UNKNOWN
      }
      state = State.BROKEN;
      if (sentences.size() < MAX_SENTENCES && !sentences.contains(sentence)) {
        sentences.add(sentence);
        publish(true, sentence, events);
      }
    }

    @Override
    public synchronized void unknown(String sentence) {
      if (state == State.HOLDS) {
        state = State.UNKNOWN;
        sentences.add(sentence);
      }
    }

    void publish(boolean broken, String sentence, long... events) {
      cluster.reportVerdict(
          InvariantJudged.newBuilder()
              .setInvariant(invariant.name())
              .setBroken(broken)
              .setSentence(sentence)
              .addAllEvents(Longs.asList(events))
              .build());
    }

    synchronized Report report() {
      return new Report(invariant.name(), invariant.description(), state, List.copyOf(sentences));
    }
  }

  /**
   * Starts the checks.
   *
   * @param slack factor for time limits; 1 on an idle machine
   */
  public InvariantMonitor(Lab lab, Cluster cluster, double slack) {
    this.lab = lab;
    this.cluster = cluster;
    this.slack = slack;
    this.before = cluster.view();
    this.trackers =
        Invariant.CATALOG.all().stream()
            .filter(i -> i.appliesTo(cluster.spec().topology()))
            .sorted(Comparator.comparing(Invariant::name, InvariantSummary.NAME_ORDER))
            .map(Tracker::new)
            .toList();
    trackers.forEach(t -> t.publish(false, t.invariant.description()));
    this.subscription = lab.listen(this::onEvent);
    this.ticker = new DaemonThreads("invariants").newThread(this::tick);
    ticker.start();
  }

  private void onEvent(LabEvent event, ClusterView after) {
    // After a gap in the events, the two views are not comparable.
    if (lastOrder == 0 || event.order() == lastOrder + 1) {
      trackers.forEach(t -> t.invariant.onEvent(event, before, after, t));
    }
    lastOrder = event.order();
    before = after;
    if (!InvariantContext.healthy(after)) {
      healthySince = 0;
    } else if (healthySince == 0) {
      healthySince = System.nanoTime();
    }
  }

  /** Passes a client's observation to all invariants. */
  public void observe(ClientObservation observation) {
    if (observation instanceof ClientObservation.Lost) {
      lost.incrementAndGet();
    }
    trackers.forEach(t -> t.invariant.onObservation(observation, t));
  }

  /** Sets whether clients write now. */
  public void setWriting(boolean now) {
    if (!now) {
      writingSince = 0;
    } else if (writingSince == 0) {
      writingSince = System.nanoTime();
    }
  }

  private InvariantContext context() {
    return new InvariantContext(lab, cluster, slack, healthySince, writingSince);
  }

  private void tick() {
    try {
      while (true) {
        TimeUnit.SECONDS.sleep(1);
        InvariantContext now = context();
        for (Tracker tracker : trackers) {
          tracker.invariant.tick(now, tracker);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // closed
    } catch (RuntimeException e) {
      LoggerFactory.getLogger(InvariantMonitor.class).error("the invariant monitor failed", e);
      trackers.forEach(t -> t.unknown("the invariant monitor failed: " + ErrorText.of(e)));
    }
  }

  /** Runs the final checks. All clients must have stopped, and all faults must be healed. */
  public void finalCheck() throws InterruptedException {
    InvariantContext now = context();
    for (Tracker tracker : trackers) {
      try {
        tracker.invariant.finalCheck(now, tracker);
      } catch (RuntimeException e) {
        tracker.unknown("the check failed: " + ErrorText.of(e));
      }
    }
  }

  /** A lower bound for the number of acknowledged writes that were lost. */
  public long lost() {
    return lost.get() + LostWriteSearch.in(cluster.history().operations()).size();
  }

  /** One report for each invariant, sorted by id. */
  public List<Report> reports() {
    return trackers.stream().map(Tracker::report).toList();
  }

  @Override
  public void close() {
    ticker.interrupt();
    try {
      subscription.close();
    } catch (Exception e) {
      throw new IllegalStateException("failed to remove the event listener", e);
    }
  }
}
