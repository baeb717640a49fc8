package sandstore.node.membership;

import java.util.List;
import java.util.function.Supplier;
import sandstore.node.observe.EventReporter;
import sandstore.proto.Event;
import sandstore.proto.LatencyReport;
import sandstore.proto.LatencyVerdict;
import sandstore.proto.NodeJudged;
import sandstore.proto.Waited;
import sandstore.wire.NodeId;
import sandstore.wire.SiteMap;
import sandstore.wire.clock.ClusterClock;

/**
 * Tracks the nodes that are too slow for new chunks. Clients report latencies to the node that they
 * ask for plans, and each node decides from the reports that it gets. Thread-safe.
 */
public final class SlowNodeTracker {
  /** Older samples are ignored. */
  private static final long OLDEST_MILLIS = 10_000;

  private static final long PLAN_MILLIS = 100;

  private final ClusterClock clock;
  private final EventReporter events;
  private final Supplier<SiteMap> sites;
  private final SlowNodeDetector detector = new SlowNodeDetector();
  private volatile List<NodeId> known = List.of();
  private long judgedMillis;

  public SlowNodeTracker(EventReporter events, Supplier<SiteMap> sites, ClusterClock clock) {
    this.clock = clock;
    this.judgedMillis = clock.millis() - PLAN_MILLIS;
    this.sites = sites;
    this.events = events;
  }

  /** Records the report, and returns the nodes that are slow now. */
  public synchronized LatencyVerdict reported(LatencyReport report) {
    long now = clock.millis();
    for (Waited w : report.getWaitedList()) {
      NodeId node = new NodeId(w.getNode());
      if (node.isNode()
          && w.getMillisAgo() <= OLDEST_MILLIS
          && w.getWhat() != Waited.For.UNRECOGNIZED) {
        detector.waited(node, w.getWhat(), w.getMicros(), now - w.getMillisAgo());
      }
    }
    return LatencyVerdict.newBuilder()
        .addAllSlow(slow().stream().map(NodeId::name).toList())
        .build();
  }

  /** Evaluates the samples, and returns the slow nodes, sorted. */
  public synchronized List<NodeId> slow() {
    judgedMillis = clock.millis();
    detector.allowDistance(1000L * sites.get().longestRttMillis());
    List<SlowNodeDetector.Change> changes = detector.judge(clock.millis());
    known = detector.slow();
    changes.forEach(this::reportChange);
    return known;
  }

  /** Call it regularly, so that a verdict also ends if the clients now report to another node. */
  public void review() {
    if (!known.isEmpty()) {
      var unused = slow();
    }
  }

  /** Like {@link #slow}, but under load many plans share one evaluation. Each report causes one. */
  public synchronized List<NodeId> slowForPlan() {
    return clock.millis() - judgedMillis < PLAN_MILLIS ? known : slow();
  }

  /**
   * The last result of {@link #slow}. It takes no lock, so it is safe while an event is reported.
   */
  public List<NodeId> known() {
    return known;
  }

  private void reportChange(SlowNodeDetector.Change change) {
    var judged = NodeJudged.newBuilder().setPeer(change.node().name()).setSlow(change.slow());
    judged.setP99Micros(change.p99Micros()).setLimitMicros(change.limitMicros());
    events.report(Event.newBuilder().setNodeJudged(judged));
  }
}
