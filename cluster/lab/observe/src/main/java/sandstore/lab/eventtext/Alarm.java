package sandstore.lab.eventtext;

import java.util.ArrayList;
import java.util.List;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.ViewInvariants;
import sandstore.proto.Event;
import sandstore.proto.Role;

/** Finds safety violations as soon as the view shows them. */
public final class Alarm {
  private Alarm() {}

  /** Returns a sentence for each broken invariant, and one for a second primary. */
  public static List<String> of(ClusterView before, Event event, ClusterView after) {
    List<String> alarms = new ArrayList<>();
    for (String broken : ViewInvariants.check(before, event, after)) {
      alarms.add("safety violation: " + broken);
    }
    if (primaries(after).size() > 1 && primaries(after).size() > primaries(before).size()) {
      String names = String.join(" and ", primaries(after));
      alarms.add(
          "two primaries, " + names + ": the writes that one of them acknowledges will be lost");
    }
    return alarms;
  }

  private static List<String> primaries(ClusterView view) {
    return view.leaders().stream()
        .filter(n -> n.role() == Role.PRIMARY)
        .map(n -> n.id().name())
        .toList();
  }
}
