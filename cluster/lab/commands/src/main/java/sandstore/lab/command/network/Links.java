package sandstore.lab.command.network;

import com.google.common.collect.Iterables;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sandstore.lab.CommandContext;
import sandstore.lab.cluster.control.FutureMembers;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.text.TypographicCharacters;
import sandstore.proto.LinkRule;
import sandstore.wire.Link;
import sandstore.wire.NodeId;
import sandstore.wire.SiteMap;

/**
 * The links that {@code A -> B} or {@code A <-> B} names, and the words that follow.
 *
 * @param future the links of the members that {@code all} or a site may get later
 * @param names as typed, if a side is a site; otherwise empty
 */
record Links(List<Link> links, List<Link> future, List<String> rest, String names) {
  static final String USAGE = "like this: node1 -> node2, or both ways: node1 <-> node2";

  private static final Set<String> ARROWS = Set.of("->", "<->");

  /** The ends that the words name, and the {@link FutureMembers} of {@code all} or of a site. */
  static List<NodeId> ends(CommandContext context, List<String> words) {
    Stream<NodeId> future =
        words.contains("all")
            ? FutureMembers.all(context.view().sites()).stream()
            : context.cluster().selector().sites(words).stream().map(FutureMembers::in);
    return Stream.concat(context.ends(words).stream(), future).toList();
  }

  /** The present links and the future ones. */
  List<Link> all() {
    return Stream.concat(links.stream(), future.stream()).toList();
  }

  private static boolean isFuture(Link link) {
    return FutureMembers.isPlaceholder(link.from()) || FutureMembers.isPlaceholder(link.to());
  }

  /** Every link from the first group to the second. A placeholder can stand for both ends. */
  static List<Link> between(Collection<NodeId> from, Collection<NodeId> to) {
    return from.stream()
        .flatMap(a ->
            to.stream()
                .filter(b -> !a.equals(b) || FutureMembers.isPlaceholder(a))
                .map(b -> new Link(a, b)))
        .toList();
  }

  /** These links, and the same in the other direction. */
  static List<Link> bothWays(List<Link> links) {
    return Stream.concat(links.stream(), links.stream().map(Link::reversed)).distinct().toList();
  }

  /**
   * Leaves out the links within each site that the words name. A site that is cut off stays whole.
   */
  static List<Link> outsideSites(CommandContext context, List<String> words, List<Link> links) {
    SiteMap sites = context.view().sites();
    List<String> named = context.cluster().selector().sites(words);
    return links.stream()
        .filter(link -> {
          String site = FutureMembers.siteOf(link.from(), sites);
          return !named.contains(site) || !site.equals(FutureMembers.siteOf(link.to(), sites));
        })
        .toList();
  }

  /** The index of the arrow. Throws a usage error unless it has a name on each side. */
  static int arrowIn(List<String> words) {
    int arrow = Iterables.indexOf(words, ARROWS::contains);
    if (arrow < 1 || arrow + 1 >= words.size()) {
      throw new UsageException("a link is two names and an arrow", USAGE);
    }
    return arrow;
  }

  static boolean hasArrow(List<String> words) {
    return words.stream().anyMatch(ARROWS::contains);
  }

  /**
   * @throws UsageException if the arrow, or a name on one side of it, is missing
   */
  static Links parse(CommandContext context, List<String> typed) {
    List<String> words = TypographicCharacters.arrows(typed);
    int arrow = arrowIn(words);
    List<NodeId> from = ends(context, words.subList(0, arrow));
    List<NodeId> to = ends(context, words.subList(arrow + 1, arrow + 2));
    List<String> sides = words.subList(0, arrow + 2);
    List<Link> links =
        sides.contains("all") ? outsideSites(context, sides, between(from, to)) : between(from, to);
    if (links.stream().allMatch(Links::isFuture)) {
      throw new UsageException("a node has no link to itself", USAGE);
    }
    List<Link> named = words.get(arrow).equals("->") ? links : bothWays(links);
    return new Links(
        named.stream().filter(link -> !isFuture(link)).toList(),
        named.stream().filter(Links::isFuture).toList(),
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
        rules -> FaultRules.change(rules, all(), fault), reply.verb() + ": " + listed + details);
  }
}
