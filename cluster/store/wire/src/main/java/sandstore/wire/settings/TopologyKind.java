// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.settings;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** How the nodes of a cluster agree on metadata. From simple to real. */
public enum TopologyKind {
  /** One node. */
  BASIC(1, 1),
  /** A primary and backups, without consensus. */
  REPLICATED(2, 5),
  /** A Raft group. */
  RAFT(1, 15);

  private final int minNodes;
  private final int maxNodes;
  private final String word = name().toLowerCase(Locale.ROOT);

  TopologyKind(int minNodes, int maxNodes) {
    this.minNodes = minNodes;
    this.maxNodes = maxNodes;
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
    return Arrays.stream(values()).filter(kind -> kind.word.equals(word)).findFirst();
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
