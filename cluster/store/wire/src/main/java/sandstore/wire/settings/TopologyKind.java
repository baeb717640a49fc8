// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.settings;

import static sandstore.wire.settings.TopologyFeature.BACKUPS;
import static sandstore.wire.settings.TopologyFeature.CHUNKS;
import static sandstore.wire.settings.TopologyFeature.CONSENSUS;
import static sandstore.wire.settings.TopologyFeature.FAILOVER;
import static sandstore.wire.settings.TopologyFeature.LEADER;
import static sandstore.wire.settings.TopologyFeature.LOG;
import static sandstore.wire.settings.TopologyFeature.NAMESPACE;
import static sandstore.wire.settings.TopologyFeature.QUORUMS;
import static sandstore.wire.settings.TopologyFeature.SNAPSHOTS;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The designs of a store, each with its features. */
public enum TopologyKind {
  /** One node. */
  BASIC(1, 1, "it is a single node", LEADER, LOG, SNAPSHOTS, NAMESPACE, CHUNKS),
  /** A primary and backups, without consensus. */
  REPLICATED(
      2,
      5,
      "a backup takes over when the heartbeats of its primary stop",
      LEADER,
      LOG,
      FAILOVER,
      BACKUPS,
      NAMESPACE,
      CHUNKS),
  /** A Raft group. */
  RAFT(
      1,
      15,
      "an elected leader orders all writes in one log",
      LEADER,
      LOG,
      FAILOVER,
      CONSENSUS,
      SNAPSHOTS,
      NAMESPACE,
      CHUNKS),
  /** Equal nodes on a ring, as in Dynamo. */
  LEADERLESS(
      2,
      15,
      "the replicas of a key each store its whole value, and any of them takes a write",
      QUORUMS);

  private static final Map<String, TopologyKind> BY_WORD =
      Maps.uniqueIndex(Arrays.asList(values()), kind -> kind.word);

  private final int minNodes;
  private final int maxNodes;
  private final String design;
  private final ImmutableSet<TopologyFeature> features;
  private final String word = name().toLowerCase(Locale.ROOT);

  TopologyKind(int minNodes, int maxNodes, String design, TopologyFeature... features) {
    this.design = design;
    this.features = ImmutableSet.copyOf(features);
    this.minNodes = minNodes;
    this.maxNodes = maxNodes;
  }

  /** Whether this design has the feature. */
  public boolean has(TopologyFeature feature) {
    return features.contains(feature);
  }

  /** How it works, as a clause that explains why it lacks the other features. */
  public String design() {
    return design;
  }

  /** The smallest size of a cluster. */
  public int minNodes() {
    return minNodes;
  }

  /** The largest size of a cluster. */
  public int maxNodes() {
    return maxNodes;
  }

  /** The topology that this word names; empty for any other word. */
  public static Optional<TopologyKind> named(String word) {
    return Optional.ofNullable(BY_WORD.get(word));
  }

  /** The words of all topologies. */
  public static List<String> words() {
    return Arrays.stream(values()).map(TopologyKind::toString).toList();
  }

  /** The word after {@code up}, which is also in files, events and JSON. */
  @Override
  public String toString() {
    return word;
  }
}
