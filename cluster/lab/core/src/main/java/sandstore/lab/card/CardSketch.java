// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.card;

import java.util.List;

/**
 * What one node knows when a message arrives. A quiz shows it in place of the cluster, whose
 * picture could give the answer away. All texts but the description are plain.
 *
 * @param you the node that the learner plays
 * @param other the sender of the message
 * @param messages in their order; the last one is incoming
 * @param logs rows below one ruler of indexes
 * @param description Markdown: the state of the node, for interfaces without a picture
 */
public record CardSketch(
    Actor you, Actor other, List<Exchange> messages, List<LogStrip> logs, String description) {
  /**
   * A node.
   *
   * @param role {@code leader}, {@code candidate} or {@code follower}; empty if it is not known
   * @param term 0 if it is not known
   * @param facts at most two short lines
   */
  public record Actor(String name, String role, long term, List<String> facts) {}

  /** A message between the two nodes. Its detail may be empty. */
  public record Exchange(boolean incoming, String label, String detail) {}

  /**
   * Consecutive log entries.
   *
   * @param first the index of the first one
   * @param terms the term of each; 0 for an entry in a snapshot
   * @param committed the last index that is drawn as committed
   */
  public record LogStrip(String label, long first, List<Long> terms, long committed) {}

  /** The lowest index of any row. */
  public long firstIndex() {
    return logs.stream().mapToLong(LogStrip::first).min().orElse(1);
  }

  /** The highest index of any row; 0 if there are no entries. */
  public long lastIndex() {
    return logs.stream().mapToLong(log -> log.first + log.terms.size() - 1).max().orElse(0);
  }
}
