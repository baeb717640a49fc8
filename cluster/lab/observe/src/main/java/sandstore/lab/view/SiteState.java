// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.view;

import java.util.ArrayList;
import java.util.List;
import sandstore.proto.ChunkCrossed;
import sandstore.proto.Lag;
import sandstore.proto.Sites;
import sandstore.wire.SiteMap;

/**
 * What the events say about the sites. Immutable.
 *
 * @param lag the last count of a leader; it is current while {@link ClusterView#chunks} is known
 * @param crossed the chunk bytes since {@code up}, one total for each direction between two sites
 */
public record SiteState(SiteMap map, Lag lag, List<ChunkCrossed> crossed) {
  static final SiteState NONE = new SiteState(SiteMap.NONE, Lag.getDefaultInstance(), List.of());

  /** The chunk bytes that went from one site to another since {@code up}. */
  public long bytes(String from, String to) {
    return crossed.stream()
        .filter(total -> total.getFrom().equals(from) && total.getTo().equals(to))
        .mapToLong(ChunkCrossed::getBytes)
        .sum();
  }

  /** The same for all links. */
  public long bytes() {
    return crossed.stream().mapToLong(ChunkCrossed::getBytes).sum();
  }

  SiteState with(Sites sites) {
    return new SiteState(new SiteMap(sites), lag, crossed);
  }

  SiteState with(Lag counted) {
    return new SiteState(map, counted, crossed);
  }

  SiteState plus(ChunkCrossed transfer) {
    long before = bytes(transfer.getFrom(), transfer.getTo());
    List<ChunkCrossed> totals = new ArrayList<>(crossed);
    totals.remove(transfer.toBuilder().setBytes(before).build());
    totals.add(transfer.toBuilder().setBytes(before + transfer.getBytes()).build());
    return new SiteState(map, lag, List.copyOf(totals));
  }
}
