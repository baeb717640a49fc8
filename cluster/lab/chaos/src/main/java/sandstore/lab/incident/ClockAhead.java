package sandstore.lab.incident;

import com.google.auto.service.AutoService;
import java.util.List;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.view.ClusterView;
import sandstore.proto.NodeRule;

/** The wall clock of a node is ahead. */
@AutoService(Incident.class)
public final class ClockAhead extends Incident {
  private static final long AHEAD_MILLIS = 90_000;

  public ClockAhead() {
    super("clock", "a wrong clock", "an event whose time does not fit the events around it");
  }

  @Override
  List<String> places(ClusterView view) {
    return runningNodes(view);
  }

  @Override
  boolean isShownBy(IncidentTrace trace, String place) {
    return trace.reportedBy(place) && Math.abs(trace.aheadMillis()) >= AHEAD_MILLIS / 2;
  }

  @Override
  void inject(Cluster cluster, String place, String file) throws InterruptedException {
    NodeRule skew = NodeRule.newBuilder().setNode(place).setSkewMillis(AHEAD_MILLIS).build();
    cluster.hiddenFaults().addNodeRule(skew);
  }

  @Override
  String explain(String place) {
    return "the clock of " + place + " was " + AHEAD_MILLIS / 1000 + " s ahead";
  }
}
