package sandstore.node.placement;

import java.util.ServiceLoader;
import java.util.TreeSet;
import sandstore.wire.chunk.PlacementName;

/**
 * Chooses the nodes for the copies of a chunk. It is a pure function, so uploads and repair decide
 * alike on every node. {@link ServiceLoader} finds the policies: a new one is a class that is
 * registered for this interface and for {@link PlacementName}.
 */
public interface PlacementPolicy extends PlacementName {
  /**
   * Chooses up to {@code request.missing()} nodes for new copies, with its reasons if it has any.
   */
  Placement choose(PlacementRequest request);

  /**
   * Whether {@link #choose} may wait for another process now, and so must not run on a thread of
   * the network or of Raft.
   */
  default boolean mayBlock() {
    return false;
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
