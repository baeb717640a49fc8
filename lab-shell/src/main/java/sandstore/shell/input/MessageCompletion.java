package sandstore.shell.input;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.HeldMessagesView.Held;
import sandstore.wire.NodeId;
import sandstore.wire.rpc.MessageFields;
import sandstore.wire.rpc.RpcKinds;

/** Completes {@code [reply] KIND [A -> B] [where index >= 7]}, and the names of held messages. */
final class MessageCompletion {
  private MessageCompletion() {}

  static List<CompletionOffer> next(ClusterView view, TypedWords words) {
    List<String> typed = words.before().subList(1, words.before().size());
    boolean reply = !typed.isEmpty() && typed.get(0).equals("reply");
    List<String> after = typed.subList(reply ? 1 : 0, typed.size());
    if (after.isEmpty()) {
      return kinds(reply);
    }
    List<String> link = after.subList(1, after.size());
    if (link.contains("where")) {
      return link.get(link.size() - 1).equals("where")
          ? fields(after.get(0), reply).stream().map(CompletionOffer::of).toList()
          : List.of();
    }
    List<CompletionOffer> offers = new ArrayList<>(LinkCompletion.next(view, words, link));
    boolean whole = link.isEmpty() || link.size() >= 3;
    if (whole && !fields(after.get(0), reply).isEmpty()) {
      offers.add(CompletionOffer.of("where", "only those for which this is true"));
    }
    return offers;
  }

  private static List<CompletionOffer> kinds(boolean reply) {
    List<CompletionOffer> offers = new ArrayList<>();
    offers.add(CompletionOffer.of("raft", "all Raft messages except heartbeats"));
    if (!reply) {
      offers.add(CompletionOffer.of("reply", "the replies, not the requests"));
    }
    RpcKinds.all().forEach(k -> offers.add(CompletionOffer.of(k)));
    return offers;
  }

  /** Fields that all these kinds have: {@code raft}, or {@code KIND[,KIND]}. */
  private static List<String> fields(String kinds, boolean reply) {
    if (kinds.equals("raft")) {
      return MessageFields.ALL;
    }
    List<String> common = new ArrayList<>(MessageFields.ALL);
    for (String kind : kinds.split(",")) {
      common.retainAll(MessageFields.of(RpcKinds.named(kind).orElse(kind), reply));
    }
    return common;
  }

  /** Held messages: {@code node1.3}, {@code AppendEntries}, or {@code [KIND] A -> B}. */
  static List<CompletionOffer> held(ClusterView view, TypedWords words) {
    List<Held> all = view.heldMessages().held();
    List<String> typed = words.before().subList(1, words.before().size());
    if (!typed.isEmpty() && all.stream().anyMatch(h -> isOf(h, typed.get(0)))) {
      List<Held> those = all.stream().filter(h -> isOf(h, typed.get(0))).toList();
      return byLink(those, typed.subList(1, typed.size()));
    }
    List<CompletionOffer> way = byLink(all, typed);
    if (!typed.isEmpty()) {
      return way;
    }
    List<CompletionOffer> offers = new ArrayList<>();
    for (Held h : all) {
      String link = h.from() + " -> " + h.to();
      offers.add(CompletionOffer.of(h.id(), h.message().getKind() + " " + link));
    }
    all.forEach(h ->
        offers.add(CompletionOffer.of(h.message().getKind(), "all held messages of this kind")));
    offers.addAll(way);
    offers.add(CompletionOffer.of("first", "the oldest"));
    offers.add(CompletionOffer.of("all"));
    return offers;
  }

  private static boolean isOf(Held held, String kind) {
    return held.message().getKind().equalsIgnoreCase(kind);
  }

  private static List<CompletionOffer> byLink(List<Held> those, List<String> typed) {
    if (typed.isEmpty()) {
      return ends(those.stream().map(Held::from));
    }
    List<Held> from = those.stream().filter(h -> h.from().name().equals(typed.get(0))).toList();
    if (typed.size() == 1) {
      return from.isEmpty()
          ? List.of()
          : List.of(CompletionOffer.of("->", "all held messages on this link"));
    }
    return typed.size() == 2 ? ends(from.stream().map(Held::to)) : List.of();
  }

  private static List<CompletionOffer> ends(Stream<NodeId> nodes) {
    return nodes.distinct().sorted().map(n -> CompletionOffer.of(n.name())).toList();
  }
}
