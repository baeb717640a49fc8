// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.view;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import sandstore.lab.reply.ByteSizes;
import sandstore.proto.Lag;
import sandstore.wire.NodeId;
import sandstore.wire.SiteMap;
import sandstore.wire.member.NodeAbilities;
import sandstore.wire.text.English;

/** Puts sites and their lag into words, for all screens. Pure. */
public final class SiteText {
  /** With sites, even an asynchronous write waits for this many copies. */
  private static final int MIN_COPIES = 2;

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
        : "lag: %s, %s, %s s behind"
            .formatted(
                English.count(lag.getChunks(), "chunk"),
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
   * What the loss of each site would do now, with the nodes that can vote and accept chunks. Sites
   * with the same answer share a line.
   */
  public static List<String> losses(ClusterView view) {
    return losses(view.sites(), view.voters(), view::abilities);
  }

  static List<String> losses(
      SiteMap sites, List<NodeId> voters, Function<NodeId, NodeAbilities> abilities) {
    Map<String, List<String>> byEffect = new LinkedHashMap<>();
    sites.names().stream()
        .filter(site -> !sites.nodesIn(site).isEmpty())
        .forEach(site ->
            byEffect
                .computeIfAbsent(
                    effect(sites, site, voters, abilities), effect -> new ArrayList<>())
                .add(site));
    List<String> lines = new ArrayList<>();
    byEffect.forEach((effect, lost) ->
        lines.add(
            "without "
                + (lost.size() == sites.names().size() ? "any one site" : String.join(" or ", lost))
                + ": "
                + effect));
    if (sites.names().size() == 2) {
      lines.add("two sites cannot both have a majority; a witness in a third site breaks the tie");
    }
    return lines;
  }

  private static String effect(
      SiteMap sites, String lost, List<NodeId> voters, Function<NodeId, NodeAbilities> abilities) {
    long left =
        voters.stream()
            .filter(voter -> !sites.siteOf(voter).equals(lost) && abilities.apply(voter).votes())
            .count();
    List<NodeId> storing =
        sites.dataSites().stream()
            .filter(site -> !site.equals(lost))
            .flatMap(site -> sites.nodesIn(site).stream())
            .toList();
    if (storing.isEmpty()) {
      return "all data is lost";
    }
    if (left <= voters.size() / 2) {
      return "the store is unavailable (no majority: " + left + " of " + voters.size() + " voters)";
    }
    String reads =
        storing.stream().allMatch(node -> abilities.apply(node).servesChunks())
            ? "reads continue"
            : "some reads may fail";
    List<NodeId> accepting =
        storing.stream().filter(node -> abilities.apply(node).acceptsChunks()).toList();
    if (accepting.size() < MIN_COPIES) {
      return reads
          + "; all puts fail, because a write needs "
          + MIN_COPIES
          + " nodes that accept chunks";
    }
    boolean twoSites = accepting.stream().map(sites::siteOf).distinct().count() > 1;
    return reads
        + (twoSites
            ? "; puts continue, but an erasure code may need more nodes"
            : "; only folders with --async take puts");
  }
}
