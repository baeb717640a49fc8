package sandstore.lab.command.network;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sandstore.lab.CommandContext;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.SpellingSuggestion;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.text.TypographicCharacters;
import sandstore.proto.HoldRule;
import sandstore.proto.HoldTerm;
import sandstore.wire.HoldRules;
import sandstore.wire.Link;
import sandstore.wire.NodeId;
import sandstore.wire.rpc.MessageFields;
import sandstore.wire.rpc.RpcKinds;

/** Reads {@code [reply] KIND[,KIND] [A -> B] [where index >= 7]}: a rule for each kind and link. */
record HoldParser(boolean reply, List<String> kinds, List<String> link, List<HoldTerm> where) {
  static final String USAGE = "like this: hold AppendEntries node1 -> node2 where index >= 7";

  /** Stands for all kinds of Raft messages except heartbeats. */
  static final String RAFT = "raft";

  private static final Pattern TERM = Pattern.compile("([a-z]+)\\s*([<>=!]+)\\s*([0-9]{1,15})");

  /**
   * @throws UsageException if there is no such kind, or if it lacks a field of the condition
   */
  static HoldParser parse(List<String> words) {
    List<String> left = new ArrayList<>(words);
    boolean reply = left.get(0).equals("reply");
    if (reply) {
      left.remove(0);
    }
    if (left.isEmpty()) {
      throw new UsageException("the kind of the messages is missing", USAGE);
    }
    String named = left.remove(0);
    List<String> kinds = kinds(named);
    int where = left.indexOf("where");
    List<String> link = TypographicCharacters.arrows(where < 0 ? left : left.subList(0, where));
    List<HoldTerm> terms =
        where < 0 ? List.of() : terms(String.join(" ", left.subList(where + 1, left.size())));
    for (HoldTerm term : terms) {
      kinds = withField(term.getField(), kinds, reply, named.equals(RAFT));
    }
    if (!link.isEmpty() && !Links.hasArrow(link)) {
      throw new UsageException(
          "\"" + Style.sanitize(String.join(" ", link)) + "\" is not a link", USAGE);
    }
    return new HoldParser(reply, kinds, List.copyOf(link), terms);
  }

  private static List<String> kinds(String typed) {
    Set<String> kinds = new LinkedHashSet<>();
    for (String word : typed.split(",", -1)) {
      if (word.equals(RAFT)) {
        kinds.addAll(RpcKinds.RAFT);
      } else {
        kinds.add(RpcKinds.named(word).orElseThrow(() -> noSuchKind(word)));
      }
    }
    return List.copyOf(kinds);
  }

  /**
   * The kinds whose messages have this field.
   *
   * @param skip whether to leave out log messages without the field; else they are a mistake
   */
  private static List<String> withField(
      String field, List<String> kinds, boolean reply, boolean skip) {
    List<String> found = new ArrayList<>();
    for (String kind : kinds) {
      List<String> fields = MessageFields.of(kind, reply);
      if (fields.contains(field)) {
        found.add(kind);
      } else if (!skip || fields.isEmpty()) {
        throw new UsageException(
            (reply ? "a reply to " : "") + kind + " has no " + field,
            fields.isEmpty()
                ? "leave out where: only messages about the log have fields"
                : "it has " + String.join(", ", fields));
      }
    }
    if (found.isEmpty()) {
      throw new UsageException("no such message has " + field, USAGE);
    }
    return found;
  }

  private static UsageException noSuchKind(String typed) {
    List<String> near = SpellingSuggestion.to(typed, RpcKinds.all());
    return new UsageException(
        "there are no messages of kind " + Style.sanitize(typed),
        near.isEmpty()
            ? "kinds are raft, or one of " + String.join(", ", RpcKinds.all())
            : "did you mean " + String.join(", ", near) + "?");
  }

  private static List<HoldTerm> terms(String typed) {
    List<HoldTerm> terms = new ArrayList<>();
    for (String part : typed.split("\\s+and\\s+|\\s*&&\\s*", -1)) {
      Matcher m = TERM.matcher(part.strip());
      if (!m.matches()) {
        throw new UsageException(
            "\"" + Style.sanitize(typed) + "\" is not a condition on a message", USAGE);
      }
      String comparison = m.group(2).equals("=") ? "==" : m.group(2);
      if (!MessageFields.ALL.contains(m.group(1))) {
        throw new UsageException(
            "messages have no " + m.group(1), "they have " + String.join(", ", MessageFields.ALL));
      }
      if (!HoldRules.COMPARISONS.contains(comparison)) {
        throw new UsageException(
            "\"" + m.group(2) + "\" is not a comparison",
            "use one of " + String.join(" ", HoldRules.COMPARISONS));
      }
      HoldTerm.Builder term = HoldTerm.newBuilder().setField(m.group(1)).setComparison(comparison);
      terms.add(term.setValue(Long.parseLong(m.group(3))).build());
    }
    return terms;
  }

  List<HoldRule> rules(CommandContext context) {
    List<Link> links = List.of();
    if (!link.isEmpty()) {
      Links parsed = Links.parse(context, link);
      Quantities.requireEnd(parsed.rest(), USAGE);
      links = parsed.links();
    }
    List<HoldRule> rules = new ArrayList<>();
    for (String kind : kinds) {
      HoldRule.Builder rule =
          HoldRule.newBuilder().setKind(kind).setReply(reply).addAllWhere(where);
      if (links.isEmpty()) {
        rules.add(rule.build());
      }
      if (!links.isEmpty()
          && links.stream().noneMatch(one -> carries(reply ? one.reversed() : one, kind))) {
        context.note(
            "this has no effect: that link never carries " + (reply ? "a reply to " : "") + kind);
      }
      for (Link one : links) {
        rules.add(rule.setFrom(one.from().name()).setTo(one.to().name()).build());
      }
    }
    return rules;
  }

  /** False if no such request can go over the link. */
  private static boolean carries(Link call, String kind) {
    return kind.equals(RpcKinds.S3_REQUEST)
        ? call.equals(new Link(NodeId.CLIENT, NodeId.S3))
        : call.to().isNode() && (call.from().isNode() || !RpcKinds.RAFT.contains(kind));
  }
}
