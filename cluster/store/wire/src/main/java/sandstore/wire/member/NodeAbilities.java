// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.member;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import sandstore.proto.Health;
import sandstore.proto.Member;
import sandstore.wire.NodeId;
import sandstore.wire.SiteMap;

/**
 * What a node can do now, and why not. It has an ability if each of its conditions allows it.
 * Placement, acknowledgement, repair, removal, the counts and the lab all ask this class.
 * Immutable.
 */
public final class NodeAbilities {
  /** A voter without any problem. */
  public static final NodeAbilities HEALTHY =
      new NodeAbilities(EnumSet.noneOf(NodeCondition.class));

  private final EnumSet<NodeCondition> conditions;
  private final EnumSet<NodeAbility> abilities = EnumSet.allOf(NodeAbility.class);

  private NodeAbilities(EnumSet<NodeCondition> conditions) {
    this.conditions = conditions;
    for (NodeCondition condition : conditions) {
      abilities.removeIf(ability -> !condition.allows(ability));
    }
  }

  /** A node with exactly one condition. */
  public static NodeAbilities of(NodeCondition condition) {
    return HEALTHY.with(condition);
  }

  /** A member as a peer knows it from heartbeats. They do not say whether it has a vote. */
  public static NodeAbilities of(Member member, boolean draining, SiteMap sites) {
    return HEALTHY
        .withIf(member.getHealth() != Health.ALIVE, NodeCondition.UNREACHABLE)
        .withIf(member.getRefusal().getQuarantined(), NodeCondition.QUARANTINED)
        .withIf(member.getRefusal().getFsyncFailed(), NodeCondition.FSYNC_FAILED)
        .withIf(draining, NodeCondition.DRAINING)
        .withIf(!sites.storesChunks(new NodeId(member.getNode())), NodeCondition.WITNESS);
  }

  /** The node's conditions, worst first. */
  public Set<NodeCondition> conditions() {
    return Collections.unmodifiableSet(conditions);
  }

  /** Whether the node is in this condition. */
  public boolean has(NodeCondition condition) {
    return conditions.contains(condition);
  }

  /** The same node with one more condition. */
  public NodeAbilities with(NodeCondition condition) {
    EnumSet<NodeCondition> next = conditions.clone();
    return next.add(condition) ? new NodeAbilities(next) : this;
  }

  /** Adds the condition if it applies. */
  public NodeAbilities withIf(boolean applies, NodeCondition condition) {
    return applies ? with(condition) : this;
  }

  /** The same node after this condition has ended. */
  public NodeAbilities without(NodeCondition condition) {
    if (!has(condition)) {
      return this;
    }
    EnumSet<NodeCondition> next = conditions.clone();
    next.remove(condition);
    return new NodeAbilities(next);
  }

  /** The same node after all its faults have ended. */
  public NodeAbilities withoutFaults() {
    EnumSet<NodeCondition> next = conditions.clone();
    next.removeIf(NodeCondition::isFault);
    return new NodeAbilities(next);
  }

  /** See {@link NodeAbility#VOTE}. */
  public boolean votes() {
    return abilities.contains(NodeAbility.VOTE);
  }

  /** See {@link NodeAbility#ACCEPT_CHUNKS}. */
  public boolean acceptsChunks() {
    return abilities.contains(NodeAbility.ACCEPT_CHUNKS);
  }

  /** See {@link NodeAbility#SERVE_CHUNKS}. */
  public boolean servesChunks() {
    return abilities.contains(NodeAbility.SERVE_CHUNKS);
  }

  /** See {@link NodeAbility#COUNT_AS_COPY}. */
  public boolean countsAsCopy() {
    return abilities.contains(NodeAbility.COUNT_AS_COPY);
  }

  /** See {@link NodeAbility#KEEP_CHUNKS}. */
  public boolean keepsChunks() {
    return abilities.contains(NodeAbility.KEEP_CHUNKS);
  }

  /** The conditions that take this ability away, worst first; empty if the node has it. */
  public List<NodeCondition> whyNot(NodeAbility ability) {
    return conditions.stream().filter(condition -> !condition.allows(ability)).toList();
  }

  /** The label of the worst condition that takes this ability away; empty if the node has it. */
  public String worstLabel(NodeAbility ability) {
    return whyNot(ability).stream().findFirst().map(NodeCondition::label).orElse("");
  }

  /**
   * Gives the worst reason for each node that lacks an ability: {@code node1 is dead; node2 and
   * node3 are draining}. Empty if all nodes have it.
   */
  public static String explain(Map<NodeId, NodeAbilities> nodes, NodeAbility ability) {
    Map<NodeCondition, List<NodeId>> byReason = new EnumMap<>(NodeCondition.class);
    for (var node : new TreeMap<>(nodes).entrySet()) {
      List<NodeCondition> reasons = node.getValue().whyNot(ability);
      if (!reasons.isEmpty()) {
        byReason.computeIfAbsent(reasons.get(0), unused -> new ArrayList<>()).add(node.getKey());
      }
    }
    StringJoiner text = new StringJoiner("; ");
    byReason.forEach((reason, affected) -> text.add(reason.describe(affected)));
    return text.toString();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof NodeAbilities that && conditions.equals(that.conditions);
  }

  @Override
  public int hashCode() {
    return conditions.hashCode();
  }

  @Override
  public String toString() {
    return conditions.toString();
  }
}
