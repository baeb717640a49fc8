package sandstore.lab.incident;

import com.google.auto.service.AutoService;
import sandstore.lab.cluster.Cluster;
import sandstore.proto.NodeRule;

/** The disk of a follower is full. */
@AutoService(Incident.class)
public final class FullDisk extends Incident {
  public FullDisk() {
    super("full-disk", "a full disk", "an event that reports no space left on the node");
  }

  @Override
  boolean isShownBy(IncidentTrace trace, String place) {
    String text = trace.event().toString();
    return text.contains("No space left") && text.contains('"' + place + '"');
  }

  @Override
  void inject(Cluster cluster, String place, String file) throws InterruptedException {
    cluster
        .hiddenFaults()
        .addNodeRule(NodeRule.newBuilder().setNode(place).setDiskFull(true).build());
  }

  @Override
  String explain(String place) {
    return "the disk of " + place + " was full";
  }
}
