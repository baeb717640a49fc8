package sandstore.lab.incident;

import com.google.auto.service.AutoService;
import sandstore.lab.chaos.nemesis.WipeCheck;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.view.Survival;
import sandstore.proto.MemberAdmitted;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.FaultTolerance;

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

  /** The new member also needs a majority to admit it. */
  @Override
  boolean losesNothing(Cluster cluster, String place) {
    return Survival.now(FaultTolerance.NOTHING_TO_LOSE, cluster.view()).metadata().nodes() > 0
        && WipeCheck.losesNoFile(cluster, new NodeId(place));
  }

  @Override
  void inject(Cluster cluster, String place, String file) throws InterruptedException {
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
