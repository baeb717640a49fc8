package sandstore.lab.view;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import sandstore.proto.Event;
import sandstore.proto.HoldRule;
import sandstore.proto.RpcHeld;
import sandstore.wire.NodeId;

/**
 * The held messages, and the rules that hold them. Immutable.
 *
 * @param rules the rules that the lab has published
 * @param held oldest first
 */
public record HeldMessagesView(List<HoldRule> rules, List<Held> held) {
  public static final HeldMessagesView OPEN = new HeldMessagesView(List.of(), List.of());

  /**
   * A message that waits until the lab releases it.
   *
   * @param order the first event that reported it
   * @param holder the process that holds it: the caller for a request, the callee for a reply
   */
  public record Held(long order, NodeId holder, RpcHeld message) {
    /** Its id for people: {@code node1.3} is the third message that node1 has held. */
    public String id() {
      return id(holder.name(), message);
    }

    /** The same id, from the fields of an event. */
    public static String id(String holder, RpcHeld message) {
      return holder + "." + message.getHeld();
    }

    /** The sender. For a reply, this is the callee. */
    public NodeId from() {
      return new NodeId(message.getReply() ? message.getTo() : message.getFrom());
    }

    /** The receiver. For a reply, this is the caller. */
    public NodeId to() {
      return new NodeId(message.getReply() ? message.getFrom() : message.getTo());
    }
  }

  public Optional<Held> held(String id) {
    return held.stream().filter(h -> h.id().equals(id)).findFirst();
  }

  HeldMessagesView withRule(HoldRule rule, boolean inForce) {
    List<HoldRule> next = new ArrayList<>(rules);
    next.remove(rule);
    if (inForce) {
      next.add(rule);
    }
    return new HeldMessagesView(List.copyOf(next), held);
  }

  /** Folds an {@code RpcHeld} or {@code RpcReleased} event. */
  HeldMessagesView after(long order, Event event) {
    RpcHeld message = event.hasRpcHeld() ? event.getRpcHeld() : event.getRpcReleased().getMessage();
    NodeId holder = new NodeId(event.getNode());
    List<Held> next = new ArrayList<>(held);
    next.removeIf(h -> is(h, holder, message));
    if (event.hasRpcHeld()) {
      next.add(new Held(order, holder, message));
    }
    return new HeldMessagesView(rules, List.copyOf(next));
  }

  /** Removes the messages of a process that has ended. */
  HeldMessagesView without(NodeId holder) {
    return new HeldMessagesView(
        rules, held.stream().filter(h -> !h.holder().equals(holder)).toList());
  }

  /** Replaces all messages of one holder. A known message keeps its place in the order. */
  HeldMessagesView replaceAll(long order, NodeId holder, List<RpcHeld> all) {
    List<Held> next = new ArrayList<>(without(holder).held);
    for (RpcHeld message : all) {
      Optional<Held> known = held.stream().filter(h -> is(h, holder, message)).findFirst();
      next.add(new Held(known.map(Held::order).orElse(order), holder, message));
    }
    next.sort(Comparator.comparingLong(Held::order)); // stable: ties stay in the reported order
    return new HeldMessagesView(rules, List.copyOf(next));
  }

  private static boolean is(Held held, NodeId holder, RpcHeld message) {
    return held.holder().equals(holder) && held.message().getHeld() == message.getHeld();
  }
}
