package sandstore.lab.incident;

import com.google.auto.service.AutoService;
import sandstore.lab.cluster.Cluster;
import sandstore.proto.NodeRule;
import sandstore.proto.RpcAnswered;

/** A disk that is about to fail often begins by being slow. */
@AutoService(Incident.class)
public final class SlowDisk extends Incident {
  private static final int SLOW_MILLIS = 150;

  public SlowDisk() {
    super("slow-disk", "a slow disk", "a late answer from the node, or a report that it is slow");
  }

  @Override
  boolean isShownBy(IncidentTrace trace, String place) {
    if (trace.event().hasNodeJudged()) {
      return trace.event().getNodeJudged().getSlow()
          && trace.event().getNodeJudged().getPeer().equals(place);
    }
    RpcAnswered answered = trace.event().getRpcAnswered();
    return answered.getTo().equals(place) && answered.getTookMicros() >= SLOW_MILLIS * 1000L;
  }

  @Override
  void inject(Cluster cluster, String place, String file) throws InterruptedException {
    NodeRule slow = NodeRule.newBuilder().setNode(place).setDiskSlowMillis(SLOW_MILLIS).build();
    cluster.hiddenFaults().addNodeRule(slow);
  }

  @Override
  String explain(String place) {
    return "each write and each fsync of " + place + " took " + SLOW_MILLIS + " ms more";
  }
}
