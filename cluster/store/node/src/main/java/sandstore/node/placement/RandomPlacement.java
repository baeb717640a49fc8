package sandstore.node.placement;

import com.google.auto.service.AutoService;
import java.util.List;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.PlacementName;

/**
 * Chooses nodes uniformly and ignores zones. It exists for comparison. With six nodes in three
 * zones, one pair in 15 is a given zone. So with a few hundred chunks of two copies each, a zone
 * failure loses some.
 */
@AutoService({PlacementPolicy.class, PlacementName.class})
public final class RandomPlacement implements PlacementPolicy {
  @Override
  public String name() {
    return "random";
  }

  @Override
  public boolean usesZones() {
    return false;
  }

  @Override
  public List<NodeId> choose(PlacementRequest request) {
    return request.choice().stream()
        .limit(request.missing())
        .map(PlacementCandidate::node)
        .toList();
  }
}
