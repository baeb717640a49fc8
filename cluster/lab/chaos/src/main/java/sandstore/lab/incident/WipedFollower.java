package sandstore.lab.incident;

import com.google.auto.service.AutoService;
import sandstore.lab.cluster.Cluster;
import sandstore.proto.MemberAdmitted;
import sandstore.wire.NodeId;

/** A node loses its disk, and is started again with an empty one. */
@AutoService(Incident.class)
public final class WipedFollower extends Incident {
  public WipedFollower() {
    super(
        "wiped-follower",
        "a node that came back without its data",
        "its admission as a new member, or the snapshot that it needed");
  }

  @Override
  boolean isShownBy(IncidentTrace trace, String place) {
    MemberAdmitted admitted = trace.event().getMemberAdmitted();
    return (admitted.getNode().equals(place) && admitted.getGeneration() > 1)
        || (trace.reportedBy(place) && trace.event().hasSnapshotInstalled());
  }

  @Override
  void inject(Cluster cluster, String place) throws InterruptedException {
    NodeId node = new NodeId(place);
    cluster.processes().kill(node);
    cluster.disks().wipe(node);
    cluster.start(node);
  }

  @Override
  String explain(String place) {
    return place + " lost all that it had on its disk, and came back as a new member";
  }
}
