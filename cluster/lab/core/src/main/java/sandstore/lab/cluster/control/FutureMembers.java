// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster.control;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import sandstore.proto.LinkRule;
import sandstore.wire.NodeId;
import sandstore.wire.SiteMap;

/**
 * Extends link faults to members that are added later. A <em>placeholder</em> stands for the future
 * members of one site, or of a cluster without sites. A rule for a placeholder is never sent to a
 * node: a new member gets a copy of it. Pure.
 */
public final class FutureMembers {
  private static final String PREFIX = "future:";

  private FutureMembers() {}

  /** The placeholder of a site. A cluster without sites has the site "". */
  public static NodeId in(String site) {
    return new NodeId(PREFIX + site);
  }

  /** The placeholders of all sites. */
  public static List<NodeId> all(SiteMap sites) {
    return sites.isEmpty()
        ? List.of(in(""))
        : sites.names().stream().map(FutureMembers::in).toList();
  }

  /** The site of a placeholder, a node or a client. */
  public static String siteOf(NodeId end, SiteMap sites) {
    return isPlaceholder(end) ? end.name().substring(PREFIX.length()) : sites.siteOf(end);
  }

  /** Whether this end of a link stands for future members. */
  public static boolean isPlaceholder(NodeId end) {
    return end.name().startsWith(PREFIX);
  }

  /** Whether an end of the rule's link is a placeholder. */
  public static boolean concern(LinkRule rule) {
    return rule.getFrom().startsWith(PREFIX) || rule.getTo().startsWith(PREFIX);
  }

  /**
   * Returns the rules, followed by those that a new member gets from the placeholder of its site.
   */
  public static List<LinkRule> extend(Collection<LinkRule> rules, NodeId member, String site) {
    String placeholder = in(site).name();
    List<LinkRule> all = new ArrayList<>(rules);
    for (LinkRule rule : rules) {
      if (rule.getFrom().equals(placeholder) && !rule.getTo().equals(member.name())) {
        all.add(rule.toBuilder().setFrom(member.name()).build());
      }
      if (rule.getTo().equals(placeholder) && !rule.getFrom().equals(member.name())) {
        all.add(rule.toBuilder().setTo(member.name()).build());
      }
    }
    return all;
  }

  /** A rule for a placeholder ends when the user has healed all visible links of its other end. */
  static boolean isHealed(LinkRule future, Collection<LinkRule> visible) {
    return visible.stream()
        .noneMatch(rule ->
            covers(future.getFrom(), rule.getFrom()) && covers(future.getTo(), rule.getTo()));
  }

  private static boolean covers(String end, String name) {
    return end.startsWith(PREFIX) ? new NodeId(name).isNode() : end.equals(name);
  }
}
