// SPDX-License-Identifier: Apache-2.0
package sandstore.node.placement;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import sandstore.wire.NodeId;

/**
 * The coded chunks that get the same nodes in the same order. The idea and its name are Ceph's.
 *
 * <p>A node keeps a count for each distinct list of nodes. Fifteen nodes have 45,045 rotated lists
 * of nine, but the groups use only {@link #LISTS} of them. Repair asks for the same group, so the
 * chunks of a group also get the same new node.
 *
 * @param number from 0 to {@code LISTS - 1}. Numbers that differ by {@code COUNT} get the same
 *     nodes, but rotated further
 */
public record PlacementGroup(int number) {
  /** With this many, the share of a node differs from the mean by a few percent. */
  static final int COUNT = 512;

  /** A file stores each of its distinct lists. So a run of its chunks shares a few groups. */
  private static final int RUN_CHUNKS = 128;

  private static final int RUN_GROUPS = 32;

  /** The numbers of a run do not wrap around, or some nodes would miss their turn at a parity. */
  static final int LISTS = COUNT + RUN_GROUPS - 1;

  /** The chunks of a run take its groups in turn. */
  public static PlacementGroup of(String upload, int index) {
    int run = index / RUN_CHUNKS;
    int first = Math.floorMod(RendezvousHash.seed(upload, 0) + run * (long) RUN_GROUPS, COUNT);
    return new PlacementGroup(first + index % RUN_GROUPS);
  }

  /** A request that is the same for all chunks of the group. See {@link PlacementRequest}. */
  public PlacementRequest request(
      int fragments, List<NodeId> kept, List<PlacementCandidate> members, Set<NodeId> avoid) {
    return new PlacementRequest("group", number % COUNT, fragments, kept, members, avoid);
  }

  /**
   * Orders the chosen nodes by fragment. It sorts and rotates them, so the parities spread evenly.
   * The zones take turns, because a chunk that is too small to code gets copies on the first nodes.
   * Nodes to avoid come last, because a read needs only the data.
   */
  public List<NodeId> byFragment(
      List<NodeId> chosen, Function<NodeId, String> zoneOf, Set<NodeId> avoid) {
    List<NodeId> nodes = new ArrayList<>(new TreeSet<>(chosen));
    Collections.rotate(nodes, number);
    Map<String, Integer> inZone = new HashMap<>();
    Map<NodeId, Integer> turn = new HashMap<>();
    nodes.forEach(node -> turn.put(node, inZone.merge(zoneOf.apply(node), 1, Integer::sum)));
    nodes.sort(
        Comparator.<NodeId, Boolean>comparing(avoid::contains)
            .thenComparingInt(node -> turn.getOrDefault(node, 0)));
    return nodes;
  }
}
