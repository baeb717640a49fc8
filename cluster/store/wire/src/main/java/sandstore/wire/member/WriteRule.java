// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.member;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import sandstore.wire.NodeId;
import sandstore.wire.SiteMap;
import sandstore.wire.chunk.FaultTolerance;
import sandstore.wire.chunk.Redundancy;
import sandstore.wire.text.English;

/**
 * Says whether enough nodes accept chunks for a write. The upload planner, drain, removal and the
 * lab's list of problems all ask it. A commit also needs a leader, which is not checked here. Pure.
 *
 * @param wanted the copies that a chunk without a policy should have
 * @param minimum the copies that a commit requires, unless the chunk wants fewer
 */
public record WriteRule(int wanted, int minimum, SiteMap sites) {
  /** How many nodes must accept a new chunk. */
  public int needed(Redundancy redundancy) {
    return Math.min(redundancy.neededToCommit(minimum), redundancy.nodes(wanted));
  }

  /**
   * How many nodes must store a new chunk now. A write waits for a second copy whenever a second
   * node seems able to store it, and the planner does not know of a full or failing disk.
   */
  public int needed(Redundancy redundancy, Map<NodeId, NodeAbilities> nodes) {
    long planned = nodes.values().stream().filter(node -> asPlanned(node).acceptsChunks()).count();
    return Math.max(
        needed(redundancy), (int) Math.min(2, Math.min(planned, redundancy.nodes(wanted))));
  }

  /** The node as the planner of an upload sees it. */
  public static NodeAbilities asPlanned(NodeAbilities node) {
    return node.without(NodeCondition.DISK_FULL).without(NodeCondition.DISK_FAILING);
  }

  /** Says why a write to a folder without a policy is impossible; empty if it is possible. */
  public Optional<String> objection(Map<NodeId, NodeAbilities> nodes) {
    return objection(nodes, Redundancy.DEFAULT, false);
  }

  /**
   * Says why a write is impossible, with the causes; empty if it is possible.
   *
   * @param async whether the write is answered before a second site has it
   */
  public Optional<String> objection(
      Map<NodeId, NodeAbilities> nodes, Redundancy redundancy, boolean async) {
    return shortage(nodes, redundancy, async)
        .map(shortage -> {
          String causes = NodeAbilities.explain(nodes, NodeAbility.ACCEPT_CHUNKS);
          return causes.isEmpty() ? shortage : shortage + " (" + causes + ")";
        });
  }

  /** Like {@link #objection(Map, Redundancy, boolean)}, without the causes. */
  public Optional<String> shortage(
      Map<NodeId, NodeAbilities> nodes, Redundancy redundancy, boolean async) {
    List<NodeId> accepting =
        nodes.entrySet().stream()
            .filter(node -> node.getValue().acceptsChunks())
            .map(Map.Entry::getKey)
            .sorted()
            .toList();
    int needed = needed(redundancy, nodes);
    if (accepting.size() < needed) {
      return Optional.of(
          "%s needs %s, but %s"
              .formatted(
                  write(redundancy), English.count(needed, "node"), only(NodeId.names(accepting))));
    }
    if (sites.isEmpty() || async) {
      return Optional.empty();
    }
    List<String> inSites = accepting.stream().map(sites::siteOf).toList();
    if (FaultTolerance.best(inSites, redundancy.nodes(wanted), redundancy.needed()).zones() > 0) {
      return Optional.empty();
    }
    List<String> distinct = inSites.stream().distinct().toList();
    return Optional.of(
        distinct.size() == 1 && !redundancy.isCoded()
            ? "a write needs two data sites, but " + only(distinct)
            : "a write with %s would not survive the loss of a site: %s"
                .formatted(redundancy.describe(wanted), only(NodeId.names(accepting))));
  }

  /**
   * Says why a drain or removal of this node would stop all writes: at once, or even after all
   * faults have ended. Empty if it would not.
   */
  public Optional<String> objectionWithout(NodeId leaving, Map<NodeId, NodeAbilities> nodes) {
    if (!sites.storesChunks(leaving)) {
      return Optional.empty();
    }
    Map<NodeId, NodeAbilities> rest = new TreeMap<>(nodes);
    rest.remove(leaving);
    if (objection(nodes).isPresent()) { // so a dead node can still be replaced
      rest.replaceAll((node, abilities) -> abilities.withoutFaults());
    }
    return objection(rest);
  }

  private String write(Redundancy redundancy) {
    return redundancy.isCoded() ? "a write with " + redundancy.describe(wanted) : "a write";
  }

  private static String only(List<String> accepting) {
    return (accepting.isEmpty() ? "no node" : "only " + English.and(accepting))
        + (accepting.size() > 1 ? " accept chunks" : " accepts chunks");
  }
}
