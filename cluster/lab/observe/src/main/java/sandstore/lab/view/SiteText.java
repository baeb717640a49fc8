// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.view;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import sandstore.lab.reply.ByteSizes;
import sandstore.proto.Lag;
import sandstore.wire.NodeId;
import sandstore.wire.SiteMap;

/** Puts sites and their lag into words, for all screens. Pure. */
public final class SiteText {
  private SiteText() {}

  /** {@code site1 (home)}. */
  public static String title(SiteMap sites, String site) {
    return site
        + (site.equals(sites.proto().getHome())
            ? " (home)"
            : site.equals(sites.proto().getWitness()) ? " (witness)" : "");
  }

  /** {@code lag: 3 chunks, 24.0 MiB, 7 s behind}. */
  public static String lag(Lag lag) {
    return lag.getChunks() == 0
        ? "lag: none"
        : "lag: %s %s, %s, %s s behind"
            .formatted(
                lag.getChunks(),
                lag.getChunks() == 1 ? "chunk" : "chunks",
                ByteSizes.of(lag.getBytes()),
                lag.getSeconds());
  }

  /** The lag that the events show, and the bandwidth. */
  public static String lag(ClusterView view) {
    return lag(view.siteState().lag())
        + (view.leader().isEmpty() ? " (by the last leader)" : "")
        + bandwidth(view.sites());
  }

  /** {@code ; links carry 2.0 MiB/s}; empty without a limit. */
  public static String bandwidth(SiteMap sites) {
    long rate = sites.proto().getBytesPerSecond();
    return rate == 0 ? "" : "; links carry " + ByteSizes.of(rate) + "/s";
  }

  /**
   * What the loss of each site does, if all other nodes run. Sites with the same answer share a
   * line.
   */
  public static List<String> losses(SiteMap sites, List<NodeId> voters) {
    Map<String, List<String>> byEffect = new LinkedHashMap<>();
    sites.names().stream()
        .filter(site -> !sites.nodesIn(site).isEmpty())
        .forEach(
            site ->
                byEffect
                    .computeIfAbsent(effect(sites, site, voters), effect -> new ArrayList<>())
                    .add(site));
    List<String> lines = new ArrayList<>();
    byEffect.forEach(
        (effect, lost) ->
            lines.add(
                "without "
                    + (lost.size() == sites.names().size()
                        ? "any one site"
                        : String.join(" or ", lost))
                    + ": "
                    + effect));
    if (sites.names().size() == 2) {
      lines.add("two sites cannot both have a majority; a witness in a third site breaks the tie");
    }
    return lines;
  }

  private static String effect(SiteMap sites, String lost, List<NodeId> voters) {
    long left = voters.stream().filter(voter -> !sites.siteOf(voter).equals(lost)).count();
    long dataSites = sites.dataSites().stream().filter(site -> !site.equals(lost)).count();
    if (dataSites == 0) {
      return "no chunk is left";
    }
    if (left <= voters.size() / 2) {
      return "the data is kept, but the store stops (" + left + " of " + voters.size() + " voters)";
    }
    return dataSites == 1
        ? "reads go on; only folders with --async take puts"
        : "reads and writes go on";
  }
}
