package sandstore.node.placement;

import com.google.auto.service.AutoService;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.PlacementName;

/**
 * Spreads copies over as many zones as possible, then evenly over nodes. With at least as many
 * zones as copies, a zone failure loses at most one copy of a chunk.
 */
@AutoService({PlacementPolicy.class, PlacementName.class})
public final class SpreadPlacement implements PlacementPolicy {
  @Override
  public String name() {
    return "spread";
  }

  @Override
  public List<NodeId> choose(PlacementRequest request) {
    if (request.missing() == 0) {
      return List.of();
    }
    List<PlacementCandidate> left = new ArrayList<>(request.choice());
    Map<String, Integer> inZone = new HashMap<>();
    request.keptZones().forEach(zone -> inZone.merge(zone, 1, Integer::sum));
    List<NodeId> chosen = new ArrayList<>();
    while (chosen.size() < request.missing() && !left.isEmpty()) {
      PlacementCandidate best = next(left, inZone, request);
      left.remove(best);
      inZone.merge(best.zone(), 1, Integer::sum);
      chosen.add(best.node());
    }
    return List.copyOf(chosen);
  }

  /** Among the nodes with the lowest penalty, the first in the zone with the fewest copies. */
  private static PlacementCandidate next(
      List<PlacementCandidate> left, Map<String, Integer> inZone, PlacementRequest request) {
    PlacementCandidate best = left.get(0);
    int penalty = request.penalty(best);
    for (PlacementCandidate c : left) {
      if (request.penalty(c) == penalty
          && inZone.getOrDefault(c.zone(), 0) < inZone.getOrDefault(best.zone(), 0)) {
        best = c;
      }
    }
    return best;
  }
}
