package sandstore.lab.command.network;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sandstore.lab.CommandContext;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.text.TypographicCharacters;
import sandstore.proto.LinkRule;
import sandstore.wire.Link;
import sandstore.wire.NodeId;
import sandstore.wire.SiteMap;

/**
 * The links that {@code A -> B} or {@code A <-> B} names, and the words that follow.
 *
 * @param names as typed, if a side is a site; otherwise empty
 */
record Links(List<Link> links, List<String> rest, String names) {
  static final String USAGE = "like this: node1 -> node2, or both ways: node1 <-> node2";

  private static final Set<String> ARROWS = Set.of("->", "<->");

  /** Every link from a node of the first group to one of the second. */
  static List<Link> between(Collection<NodeId> from, Collection<NodeId> to) {
    return from.stream()
        .flatMap(a -> to.stream().filter(b -> !a.equals(b)).map(b -> new Link(a, b)))
        .toList();
  }

  /** These links, and the same in the other direction. */
  static List<Link> bothWays(List<Link> links) {
    return Stream.concat(links.stream(), links.stream().map(Link::reversed)).toList();
  }

  /**
   * Leaves out the links within each site that the words name. A site that is cut off stays whole.
   */
  static List<Link> outsideSites(CommandContext context, List<String> words, List<Link> links) {
    SiteMap sites = context.view().sites();
    List<String> named = context.cluster().selector().sites(words);
    return links.stream()
        .filter(
            link ->
                sites.areApart(link.from(), link.to())
                    || !named.contains(sites.siteOf(link.from())))
        .toList();
  }

  static boolean hasArrow(List<String> words) {
    return words.stream().anyMatch(ARROWS::contains);
  }

  /**
   * @throws UsageException if the arrow, or a name on one side of it, is missing
   */
  static Links parse(CommandContext context, List<String> typed) {
    List<String> words = TypographicCharacters.arrows(typed);
    int arrow = 0;
    while (arrow < words.size() && !ARROWS.contains(words.get(arrow))) {
      arrow++;
    }
    if (arrow == 0 || arrow + 1 >= words.size()) {
      throw new UsageException("a link is two names and an arrow", USAGE);
    }
    List<NodeId> from = context.ends(words.subList(0, arrow));
    List<NodeId> to = context.ends(words.subList(arrow + 1, arrow + 2));
    List<String> sides = words.subList(0, arrow + 2);
    List<Link> links =
        sides.contains("all") ? outsideSites(context, sides, between(from, to)) : between(from, to);
    if (links.isEmpty()) {
      throw new UsageException("a node has no link to itself", USAGE);
    }
    return new Links(
        words.get(arrow).equals("->") ? links : bothWays(links),
        words.subList(arrow + 2, words.size()),
        context.cluster().selector().sites(sides).isEmpty() ? "" : String.join(" ", sides));
  }

  /**
   * Adds a fault to the links, which keep the faults that they have, and replies.
   *
   * @param details what the reply says after the links
   */
  void change(FaultReply reply, UnaryOperator<LinkRule.Builder> fault, String details)
      throws InterruptedException {
    String listed =
        !names.isEmpty()
            ? names
            : links.stream().map(Link::toString).collect(Collectors.joining(", "));
    reply.changeLinks(
        rules -> FaultRules.change(rules, links, fault), reply.verb() + ": " + listed + details);
  }
}
