// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster.members;

import java.util.Optional;
import sandstore.proto.RemovalResponse;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.FaultTolerance;
import sandstore.wire.text.English;

/**
 * What the removal of a node would cost, as the leader has checked it.
 *
 * @param missed chunks that would be less safe than they must be
 * @param onlyCopies those of them that could not be read any more
 * @param damaged replicas of those chunks that live nodes did not confirm
 * @param lessSafe chunks that would survive less than now, also if that is unavoidable
 * @param survives what the worst of those would survive
 */
record RemovalCost(
    long missed, long onlyCopies, long damaged, long lessSafe, FaultTolerance survives) {
  static final RemovalCost NONE = new RemovalCost(0, 0, 0, 0, FaultTolerance.NOTHING_TO_LOSE);

  /** Adds one page of the leader's answer. */
  RemovalCost plus(RemovalResponse page) {
    return new RemovalCost(
        missed + page.getHolding().getMissed(),
        onlyCopies + page.getHolding().getOnlyCopies(),
        damaged + page.getDamaged(),
        lessSafe + page.getLessSafe(),
        page.getLessSafe() == 0
            ? survives
            : survives.and(new FaultTolerance(page.getSurvivesNodes(), page.getSurvivesZones())));
  }

  /** Whether only {@code --force} may remove the node. */
  boolean needsForce() {
    return missed + onlyCopies > 0;
  }

  /**
   * Says what would happen to the chunks that need the node.
   *
   * @param absences why the copies on other nodes do not count; empty if they all do
   */
  String loss(NodeId node, String absences) {
    String harm =
        onlyCopies == 0
            ? "leave " + chunks(missed) + " under-replicated; no data would be lost"
            : "make "
                + chunks(onlyCopies)
                + " unreadable"
                + (missed > onlyCopies
                    ? ", and leave " + (missed - onlyCopies) + " more under-replicated"
                    : "");
    String causes = absences;
    if (damaged > 0) {
      causes =
          English.count(damaged, "other copy")
              + " "
              + (absences.isEmpty()
                  ? (damaged == 1 ? "is" : "are") + " damaged or missing"
                  : "could not be verified; " + absences);
    }
    return "removing " + node + " would " + harm + (causes.isEmpty() ? "" : " (" + causes + ")");
  }

  private static String chunks(long count) {
    return English.count(count, "chunk");
  }

  /**
   * Says what is left after the removal; empty if no chunk survives less.
   *
   * @param unit {@code node}, {@code zone} or {@code site}
   */
  Optional<String> warning(String unit) {
    if (lessSafe == 0) {
      return Optional.empty();
    }
    String left =
        survives.nodes() == 0
            ? "has no spare copy"
            : "survives the loss of " + survives.losses(unit);
    return Optional.of(
        lessSafe == 1
            ? "1 chunk is less safe now: it " + (survives.isAvailable() ? left : "cannot be read")
            : lessSafe
                + " chunks are less safe now: the worst "
                + (survives.isAvailable() ? left : "cannot be read"));
  }
}
