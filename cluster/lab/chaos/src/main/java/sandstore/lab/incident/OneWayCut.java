package sandstore.lab.incident;

import com.google.auto.service.AutoService;
import java.util.List;
import java.util.stream.Stream;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.view.ClusterView;
import sandstore.proto.Event;
import sandstore.proto.LinkRule;

/** Cuts one direction of a link between the leader and a follower. */
@AutoService(Incident.class)
public final class OneWayCut extends Incident {
  public OneWayCut() {
    super(
        "one-way-cut",
        "a link that works one way only",
        "the receiver suspecting the sender, or a failed call between them");
  }

  @Override
  List<String> places(ClusterView view) {
    if (view.leader().isEmpty()) {
      return List.of();
    }
    String leader = view.leader().orElseThrow().id().name();
    return super.places(view).stream()
        .flatMap(f -> Stream.of(leader + " -> " + f, f + " -> " + leader))
        .toList();
  }

  @Override
  boolean isShownBy(IncidentTrace trace, String place) {
    String from = end(place, 0);
    String to = end(place, 1);
    if (to.isEmpty()) {
      return false; // no link at all
    }
    Event event = trace.event();
    boolean suspected =
        event.getPeerSuspected().getPeer().equals(from)
            || event.getPeerDead().getPeer().equals(from);
    return (trace.reportedBy(to) && suspected)
        || (trace.reportedBy(from) && event.getRpcFailed().getTo().equals(to))
        || (trace.reportedBy(to) && event.getRpcFailed().getTo().equals(from));
  }

  @Override
  void inject(Cluster cluster, String place, String file) throws InterruptedException {
    var cut = LinkRule.newBuilder().setFrom(end(place, 0)).setTo(end(place, 1)).setCut(true);
    cluster.hiddenFaults().addLinkRules(List.of(cut.build()));
  }

  @Override
  String explain(String place) {
    return "messages from " + end(place, 0) + " to " + end(place, 1) + " were lost, one way only";
  }

  private static String end(String place, int which) {
    String[] ends = place.split(" -> ", 2);
    return which < ends.length ? ends[which] : "";
  }
}
