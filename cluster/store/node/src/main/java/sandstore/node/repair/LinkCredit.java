// SPDX-License-Identifier: Apache-2.0
package sandstore.node.repair;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import sandstore.wire.NodeId;
import sandstore.wire.SiteMap;

/**
 * Keeps repair within the bandwidth between two sites. A link earns credit while a copy waits for
 * it, and the copy starts when the credit pays for its bytes. The caller passes the time. Not
 * thread-safe.
 */
final class LinkCredit {
  /** A link for which no copy has asked in this time was idle, and has earned nothing. */
  private static final double IDLE_SECONDS = 0.9;

  private static final double KEPT_SECONDS = 0.5;

  private final Map<List<String>, Account> accounts = new HashMap<>();

  private static final class Account {
    double bytes;
    long askedNanos;

    /** Whether an earlier copy of this round waits. Smaller ones must not overtake it. */
    boolean taken;

    Account(long nowNanos) {
      askedNanos = nowNanos;
    }

    void earn(long bytesPerSecond, long nowNanos) {
      double seconds = (nowNanos - askedNanos) / 1e9;
      bytes = seconds > IDLE_SECONDS ? 0 : bytes + seconds * bytesPerSecond;
      taken &= nowNanos == askedNanos;
      askedNanos = nowNanos;
    }
  }

  /**
   * Pays for so many bytes from each source, or returns false. All calls of one round have the same
   * time.
   */
  boolean take(SiteMap sites, List<NodeId> sources, NodeId to, long bytes, long nowNanos) {
    long rate = sites.proto().getBytesPerSecond();
    Map<Account, Long> costs = new HashMap<>();
    for (NodeId from : sources) {
      if (rate > 0 && sites.areApart(from, to)) {
        costs.merge(
            accounts.computeIfAbsent(
                List.of(sites.siteOf(from), sites.siteOf(to)), link -> new Account(nowNanos)),
            bytes,
            Long::sum);
      }
    }
    costs.keySet().forEach(account -> account.earn(rate, nowNanos));
    if (costs.entrySet().stream()
        .anyMatch(cost -> cost.getKey().taken || cost.getKey().bytes < cost.getValue())) {
      costs.keySet().forEach(account -> account.taken = true);
      return false;
    }
    costs.forEach(
        (account, cost) -> account.bytes = Math.min(account.bytes - cost, rate * KEPT_SECONDS));
    return true;
  }
}
