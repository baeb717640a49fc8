package sandstore.lab.command.network;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import sandstore.lab.cluster.state.SiteLayout;
import sandstore.proto.LinkRule;
import sandstore.wire.Link;
import sandstore.wire.LinkEffects;
import sandstore.wire.NodeId;

/** Changes to a set of link rules, which has one rule for each link at most. Pure. */
public final class FaultRules {
  private FaultRules() {}

  static Link link(LinkRule rule) {
    return new Link(new NodeId(rule.getFrom()), new NodeId(rule.getTo()));
  }

  /** Whether the link is between programs and the S3 server. */
  static boolean isHttp(Link link) {
    return SiteLayout.CLIENTS.containsAll(List.of(link.from(), link.to()));
  }

  /** Changes the rules of these links, and removes the rules without an effect. */
  static Collection<LinkRule> change(
      Collection<LinkRule> rules, Collection<Link> links, UnaryOperator<LinkRule.Builder> change) {
    Map<Link, LinkRule> byLink = new LinkedHashMap<>();
    rules.forEach(r -> byLink.put(link(r), r));
    for (Link link : links) {
      LinkRule.Builder rule =
          byLink.containsKey(link)
              ? byLink.get(link).toBuilder()
              : LinkRule.newBuilder().setFrom(link.from().name()).setTo(link.to().name());
      byLink.put(link, change.apply(rule).build());
    }
    return byLink.values().stream().filter(r -> !LinkEffects.longWords(r).isEmpty()).toList();
  }

  /** The rules without those of the links that match. */
  static Collection<LinkRule> without(Collection<LinkRule> rules, Predicate<Link> healed) {
    return rules.stream().filter(r -> !healed.test(link(r))).toList();
  }

  /** Removes all cuts, and then cuts every link between two of the groups, both ways. */
  static Collection<LinkRule> partition(
      Collection<LinkRule> rules, List<? extends Collection<NodeId>> groups) {
    List<Link> between = new ArrayList<>();
    for (Collection<NodeId> group : groups) {
      groups.stream()
          .filter(other -> other != group)
          .forEach(other -> between.addAll(Links.between(group, other)));
    }
    between.removeIf(
        FaultRules::isHttp); // a partition moves the S3 server, and programs still reach it
    List<Link> all = rules.stream().map(FaultRules::link).toList();
    return change(change(rules, all, r -> r.setCut(false)), between, r -> r.setCut(true));
  }

  /** Groups links by their faults: {@code cut: node1 <-> node2, node1 -> node3}. */
  public static List<String> describe(Collection<LinkRule> rules) {
    Map<String, Set<Link>> byEffect = new LinkedHashMap<>();
    rules.forEach(r ->
        byEffect
            .computeIfAbsent(LinkEffects.longWords(r), e -> new LinkedHashSet<>())
            .add(link(r)));
    List<String> lines = new ArrayList<>();
    byEffect.forEach((effect, links) -> lines.add(effect + ": " + names(links)));
    return lines;
  }

  private static String names(Set<Link> links) {
    Set<String> names = new LinkedHashSet<>();
    for (Link link : links) {
      if (!links.contains(link.reversed())) {
        names.add(link.toString());
      } else if (!names.contains(link.to() + " <-> " + link.from())) {
        names.add(link.from() + " <-> " + link.to());
      }
    }
    return String.join(", ", names);
  }
}
