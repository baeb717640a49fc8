// SPDX-License-Identifier: Apache-2.0
package sandstore.leaderless;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sandstore.proto.KeyVersions;
import sandstore.proto.ReplicaReport;

/** The keys that a node has changed last. The node and the lab keep this list by the same rule. */
public final class RecentKeys {
  private static final int KEPT = 32;

  /** A report is a part of one message, and a key can have thousands of siblings. */
  private static final int KEPT_BYTES = 2 << 20;

  private RecentKeys() {}

  /** The report after a change. A deleted hint leaves it; a deleted key stays, without versions. */
  public static ReplicaReport after(ReplicaReport report, KeyVersions summary) {
    List<KeyVersions> recent = new ArrayList<>(report.getRecentList());
    recent.removeIf(old ->
        old.getKey().equals(summary.getKey()) && old.getHintFor().equals(summary.getHintFor()));
    if (summary.getVersionsCount() > 0 || summary.getHintFor().isEmpty()) {
      recent.add(summary);
    }
    int dropped = 0;
    long bytes = recent.stream().mapToLong(KeyVersions::getSerializedSize).sum();
    while (recent.size() - dropped > KEPT || bytes > KEPT_BYTES) {
      bytes -= recent.get(dropped++).getSerializedSize();
    }
    return report.toBuilder()
        .clearRecent()
        .addAllRecent(recent.subList(dropped, recent.size()))
        .setPartial(report.getPartial() || dropped > 0)
        .build();
  }

  /** The node's own versions of a key; empty if the report does not say. */
  public static Optional<KeyVersions> find(ReplicaReport report, String key) {
    return report.getRecentList().stream()
        .filter(state -> state.getKey().equals(key) && state.getHintFor().isEmpty())
        .findFirst()
        .or(() ->
            Optional.of(KeyVersions.newBuilder().setKey(key).build())
                .filter(_ -> report.hasTotals() && !report.getPartial()));
  }
}
