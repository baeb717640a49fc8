// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.view;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sandstore.lab.reply.ByteSizes;
import sandstore.proto.LinkRule;
import sandstore.wire.LinkEffects;
import sandstore.wire.NodeId;
import sandstore.wire.SiteMap;

/**
 * The connection between two sites, as the screens show it.
 *
 * @param fault "cut", "partly cut", the effects of its other faults, or empty
 * @param bytesThere of chunks, from the first site to the second, since {@code up}
 */
public record SiteLink(
    String from, String to, int rttMillis, String fault, long bytesThere, long bytesBack) {
  /** One for each pair of sites. */
  public static List<SiteLink> of(ClusterView view) {
    List<String> names = view.sites().names();
    List<SiteLink> links = new ArrayList<>();
    for (String from : names) {
      for (String to : names.subList(names.indexOf(from) + 1, names.size())) {
        links.add(
            new SiteLink(
                from,
                to,
                view.sites().rttMillis(from, to),
                fault(view, from, to),
                view.siteState().bytes(from, to),
                view.siteState().bytes(to, from)));
      }
    }
    return links;
  }

  /**
   * Shortens a list of rules: the same rule on all links from one site to another becomes one rule
   * with their names.
   */
  public static List<LinkRule> bySite(ClusterView view) {
    SiteMap sites = view.sites();
    return view.faults().stream()
        .map(rule -> {
          String from = sites.siteOf(new NodeId(rule.getFrom()));
          String to = sites.siteOf(new NodeId(rule.getTo()));
          boolean onAll =
              !from.equals(to)
                  && Lists.cartesianProduct(sites.nodesIn(from), sites.nodesIn(to)).stream()
                      .allMatch(pair ->
                          view.faults()
                              .contains(
                                  rule.toBuilder()
                                      .setFrom(pair.get(0).name())
                                      .setTo(pair.get(1).name())
                                      .build()));
          return onAll ? rule.toBuilder().setFrom(from).setTo(to).build() : rule;
        })
        .distinct()
        .toList();
  }

  private static String fault(ClusterView view, String from, String to) {
    List<List<NodeId>> pairs =
        Lists.cartesianProduct(view.sites().nodesIn(from), view.sites().nodesIn(to));
    long cut = pairs.stream().filter(pair -> !view.connected(pair.get(0), pair.get(1))).count();
    if (cut > 0) {
      return cut == pairs.size() ? "cut" : "partly cut";
    }
    return pairs.stream()
        .flatMap(pair -> Stream.of(pair, Lists.reverse(pair)))
        .flatMap(pair -> view.rule(pair.get(0), pair.get(1)).stream())
        .map(LinkEffects::shortWords)
        .distinct()
        .collect(Collectors.joining("; "));
  }

  /** {@code site1 <-> site2: 30 ms; chunks: 8.0 MiB there, 0 bytes back}. */
  public String describe() {
    return "%s <-> %s: %s ms%s%s"
        .formatted(
            from,
            to,
            rttMillis,
            fault.isEmpty() ? "" : ", " + fault,
            bytesThere + bytesBack == 0
                ? ""
                : "; chunks: %s there, %s back"
                    .formatted(ByteSizes.of(bytesThere), ByteSizes.of(bytesBack)));
  }
}
