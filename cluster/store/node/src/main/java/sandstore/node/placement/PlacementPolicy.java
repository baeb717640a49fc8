package sandstore.node.placement;

import java.util.List;
import java.util.ServiceLoader;
import java.util.TreeSet;
import java.util.function.Function;
import sandstore.proto.NodeChoice;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.PlacementName;

/**
 * Chooses the nodes for the copies of a chunk. It is a pure function, so uploads and repair decide
 * alike on every node. {@link ServiceLoader} finds the policies: a new one is a class that is
 * registered for this interface and for {@link PlacementName}.
 */
public interface PlacementPolicy extends PlacementName {
  /**
   * Chooses the nodes that get a new copy.
   *
   * @return distinct live nodes without a copy, in the order of the write pipeline; fewer than
   *     requested if there are not enough
   */
  List<NodeId> choose(PlacementRequest request);

  /**
   * The rule by which this result of {@link #choose} may have a node with a worse rank than another
   * one.
   */
  default NodeChoice.Reason overRank(PlacementRequest request, List<NodeId> chosen) {
    return NodeChoice.Reason.ZONE;
  }

  /**
   * Says why each member is in a result of {@link #choose}, or is not. See {@link
   * PlacementReasons}.
   */
  default List<NodeChoice> explain(
      PlacementRequest request, List<NodeId> chosen, Function<NodeId, String> whyUnfit) {
    return new PlacementReasons(request, chosen, overRank(request, chosen), whyUnfit).choices();
  }

  /**
   * Finds a policy by name.
   *
   * @throws IllegalArgumentException if there is none
   */
  static PlacementPolicy named(String name) {
    TreeSet<String> names = new TreeSet<>();
    for (var policy :
        ServiceLoader.load(PlacementPolicy.class, PlacementPolicy.class.getClassLoader())) {
      if (policy.name().equals(name)) {
        return policy;
      }
      names.add(policy.name());
    }
    throw new IllegalArgumentException(
        "there is no placement " + name + "; there are " + String.join(", ", names));
  }
}
