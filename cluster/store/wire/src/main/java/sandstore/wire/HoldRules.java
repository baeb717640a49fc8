package sandstore.wire;

import java.util.Collection;
import java.util.List;
import sandstore.proto.HoldRule;
import sandstore.proto.HoldTerm;
import sandstore.proto.RpcDetail;
import sandstore.wire.rpc.MessageFields;
import sandstore.wire.rpc.RpcKinds;

/** Decides which messages to hold. Immutable and pure. Built from the fault configuration. */
public final class HoldRules {
  public static final HoldRules NONE = new HoldRules(List.of());

  /** The operators of a {@code where} clause, longer ones first. */
  public static final List<String> COMPARISONS = List.of("<=", "==", "!=", ">=", "<", ">");

  private final List<HoldRule> rules;

  private HoldRules(List<HoldRule> rules) {
    this.rules = rules;
  }

  public static HoldRules of(Collection<HoldRule> rules) {
    return rules.isEmpty() ? NONE : new HoldRules(List.copyOf(rules));
  }

  public boolean isEmpty() {
    return rules.isEmpty();
  }

  /** Whether a rule can hold a request of this kind that a node sends, or the reply to one. */
  public boolean concernCallsOfNodes(String kind) {
    return rules.stream()
        .filter(rule -> rule.getKind().equals(kind))
        .map(rule -> rule.getReply() ? rule.getTo() : rule.getFrom())
        .anyMatch(caller -> caller.isEmpty() || new NodeId(caller).isNode());
  }

  /** Whether a rule could hold a request, or a reply, on this link. */
  boolean mayHold(Link link, boolean reply) {
    return rules.stream().anyMatch(r -> r.getReply() == reply && isOn(r, link));
  }

  /**
   * Whether a rule holds this message.
   *
   * @param link from the sender of the message to its receiver, also for a reply
   * @param detail the Raft fields of the message, if it has any
   */
  public boolean matches(Link link, String kind, boolean reply, RpcDetail detail) {
    return rules.stream()
        .filter(r -> r.getReply() == reply && r.getKind().equals(kind) && isOn(r, link))
        .anyMatch(r -> r.getWhereList().stream().allMatch(t -> isTrue(t, kind, reply, detail)));
  }

  private static boolean isOn(HoldRule rule, Link link) {
    return (rule.getFrom().isEmpty() || rule.getFrom().equals(link.from().name()))
        && (rule.getTo().isEmpty() || rule.getTo().equals(link.to().name()));
  }

  /** A comparison is false if this kind of message does not have the field. */
  private static boolean isTrue(HoldTerm term, String kind, boolean reply, RpcDetail detail) {
    if (!MessageFields.of(kind, reply).contains(term.getField())) {
      return false;
    }
    return switch (term.getField()) {
      case "index" -> index(term, kind, reply, detail);
      case "term" -> between(term, detail.getTerm(), detail.getTerm());
      case "entries" -> between(term, detail.getEntries(), detail.getEntries());
      case "committed" -> between(term, detail.getCommitted(), detail.getCommitted());
      default -> false;
    };
  }

  /** Matches the index of any entry in the message. An append without entries has no index. */
  private static boolean index(HoldTerm term, String kind, boolean reply, RpcDetail detail) {
    if (reply || !RpcKinds.carriesEntries(kind)) {
      return between(term, detail.getLastIndex(), detail.getLastIndex());
    }
    return detail.getEntries() > 0
        && between(
            term, detail.getPreviousIndex() + 1, detail.getPreviousIndex() + detail.getEntries());
  }

  /** Whether the comparison is true for some number from first to last. */
  private static boolean between(HoldTerm term, long first, long last) {
    long value = term.getValue();
    return switch (term.getComparison()) {
      case "<" -> first < value;
      case "<=" -> first <= value;
      case ">" -> last > value;
      case ">=" -> last >= value;
      case "==" -> first <= value && value <= last;
      case "!=" -> first != value || last != value;
      default -> false;
    };
  }
}
