package sandstore.lab.eventtext;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import sandstore.lab.view.HeldMessagesView;
import sandstore.proto.Event;
import sandstore.proto.HoldRule;
import sandstore.proto.RpcDetail;
import sandstore.proto.RpcHeld;
import sandstore.proto.RpcReleased;

/** Describes held messages and the rules that hold them. */
public final class HeldMessageSentences {
  private HeldMessageSentences() {}

  static String held(Event e) {
    RpcHeld message = e.getRpcHeld();
    String copy =
        message.getCopyOf() == 0 ? "" : ", a copy of " + e.getNode() + "." + message.getCopyOf();
    return HeldMessagesView.Held.id(e.getNode(), message) + copy + " waits: " + message(message);
  }

  static String released(Event e) {
    RpcReleased released = e.getRpcReleased();
    String fate =
        switch (released.getFate()) {
          case DELIVERED -> " was released, ";
          case DROPPED -> " was dropped, ";
          default -> " no longer waits, ";
        };
    String id = HeldMessagesView.Held.id(e.getNode(), released.getMessage());
    return id + fate + released.getReason() + ": " + message(released.getMessage());
  }

  /**
   * {@code AppendEntries node1 -> node2, term 2, entry 7}, or {@code the reply to RequestVote node2
   * -> node1, term 2, yes}: a reply goes from the callee to the caller.
   */
  public static String message(RpcHeld message) {
    String from = message.getFrom();
    String to = message.getTo();
    return message.getReply()
        ? "the reply to " + message.getKind() + " " + to + " -> " + from + details(message)
        : message.getKind() + " " + from + " -> " + to + details(message);
  }

  private static String details(RpcHeld message) {
    RpcDetail detail = message.getDetail();
    if (detail.getTerm() == 0) {
      return "";
    }
    String term = ", term " + detail.getTerm();
    String answer = detail.getSuccess() ? ", accepted" : ", refused";
    String vote = detail.getGranted() ? ", yes" : ", no";
    return switch (message.getKind()) {
      case "AppendEntries", "Replicate" -> term + (message.getReply() ? answer : entries(detail));
      case "RequestVote", "PreVote" -> term + (message.getReply() ? vote : "");
      default -> term;
    };
  }

  private static String entries(RpcDetail detail) {
    long previous = detail.getPreviousIndex();
    return detail.getEntries() == 0
        ? ", no entry: does it have " + previous + "?"
        : ", " + RaftSentences.entries(previous + 1, previous + detail.getEntries());
  }

  /** Describes the rules. Rules that differ only in the message kind share a line. */
  public static List<String> rules(Collection<HoldRule> rules) {
    Map<HoldRule, String> kinds = new LinkedHashMap<>();
    for (HoldRule rule : rules) {
      kinds.merge(rule.toBuilder().clearKind().build(), rule.getKind(), (a, b) -> a + ", " + b);
    }
    return kinds.keySet().stream()
        .map(bare -> rule(bare.toBuilder().setKind(kinds.get(bare)).build()))
        .toList();
  }

  /** {@code AppendEntries node1 -> node2 where index >= 7}. */
  public static String rule(HoldRule rule) {
    String from = rule.getFrom().isEmpty() ? "any" : rule.getFrom();
    String to = rule.getTo().isEmpty() ? "any" : rule.getTo();
    boolean everywhere = rule.getFrom().isEmpty() && rule.getTo().isEmpty();
    String where =
        rule.getWhereList().stream()
            .map(t -> t.getField() + " " + t.getComparison() + " " + t.getValue())
            .collect(Collectors.joining(" and "));
    return (rule.getReply() ? "the reply to " : "")
        + rule.getKind()
        + (everywhere ? " on every link" : " " + from + " -> " + to)
        + (where.isEmpty() ? "" : " where " + where);
  }
}
