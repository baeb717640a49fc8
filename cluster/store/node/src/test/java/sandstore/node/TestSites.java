// SPDX-License-Identifier: Apache-2.0
package sandstore.node;

import java.util.List;
import java.util.Map;
import sandstore.proto.Sites;
import sandstore.wire.SiteMap;

/** The layout 2+2+1 with the witness site3. */
public final class TestSites {
  public static final SiteMap MAP =
      new SiteMap(
          Sites.newBuilder()
              .addAllNames(List.of("site1", "site2", "site3"))
              .addAllRttMillis(List.of(5, 40, 80))
              .setHome("site1")
              .setWitness("site3")
              .setBytesPerSecond(1000)
              .putAllSiteOf(
                  Map.of(
                      "node1", "site1", "node2", "site2", "node3", "site3", "node4", "site1",
                      "node5", "site2"))
              .build());

  private TestSites() {}
}
