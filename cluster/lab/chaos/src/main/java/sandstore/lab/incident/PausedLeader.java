package sandstore.lab.incident;

import com.google.auto.service.AutoService;
import java.util.List;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.view.ClusterView;
import sandstore.proto.Event;
import sandstore.wire.NodeId;

/** Pauses the process of the leader. */
@AutoService(Incident.class)
public final class PausedLeader extends Incident {
  public PausedLeader() {
    super(
        "paused-leader",
        "a leader that pauses, as in a long garbage collection",
        "a peer suspecting the node, or a failed call to it");
  }

  @Override
  List<String> places(ClusterView view) {
    return view.leader().map(l -> l.id().name()).stream().toList();
  }

  @Override
  boolean isShownBy(IncidentTrace trace, String place) {
    Event event = trace.event();
    return event.getPeerSuspected().getPeer().equals(place)
        || event.getPeerDead().getPeer().equals(place)
        || event.getRpcFailed().getTo().equals(place);
  }

  @Override
  void inject(Cluster cluster, String place, String file) throws InterruptedException {
    cluster.hiddenFaults().pause(new NodeId(place));
  }

  @Override
  String explain(String place) {
    return "the leader " + place + " was paused; its process did not exit";
  }
}
