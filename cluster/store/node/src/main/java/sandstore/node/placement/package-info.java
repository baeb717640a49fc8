/**
 * Pure functions that choose the nodes for replicas and count missing replicas.
 *
 * <p>A plan is advice, not state. It depends on the upload's id, the members and their health, and
 * every node computes the same plan from them. The namespace records which nodes really
 * acknowledged a chunk. So no plan is stored, and a wrong plan costs only a retry.
 *
 * <p>A {@link sandstore.node.placement.PlacementPolicy} makes the choice. {@code spread}, the
 * default, spreads copies over zones. {@code random} exists for comparison. {@code copyset} loses
 * data less often when several nodes fail at once. Repair uses the same policy, and passes it the
 * remaining copies.
 */
@NullMarked
package sandstore.node.placement;

import org.jspecify.annotations.NullMarked;
