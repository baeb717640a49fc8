// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.network;

import com.google.common.collect.EvictingQueue;
import com.google.common.collect.Iterables;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import sandstore.lab.event.LabEvent;
import sandstore.lab.eventtext.HeldMessageSentences;
import sandstore.lab.step.Bookkeeping;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.HeldMessagesView.Held;
import sandstore.proto.Event;
import sandstore.proto.HeldFate;
import sandstore.proto.RpcDropped;
import sandstore.proto.RpcHeld;
import sandstore.shell.view.PageSection;
import sandstore.shell.view.PageState;
import sandstore.wire.NodeId;

/**
 * The messages that wait or travel in slow motion, for the web page.
 *
 * <ul>
 *   <li>{@code waiting}, by id: each has a {@code text} for the list, a {@code name} beside its
 *       dot, and a {@code word} inside it. It travels from the cluster time {@code sent} until
 *       {@code due}.
 *   <li>{@code released}: the last ones that have left, with the page's time {@code t}, and whether
 *       they were {@code lost}
 * </ul>
 */
public final class WaitingSection implements PageSection {
  private static final int MAX_WAITING = 60;
  private static final int MAX_RELEASED = 12;

  private final Queue<LabEvent> released = EvictingQueue.create(MAX_RELEASED);
  private final Bookkeeping bookkeeping = new Bookkeeping();
  private List<Object> shown = List.of();

  @Override
  public void add(PageState state, LabEvent event, boolean listed) {
    bookkeeping.add(event);
    if (listed && event.event().hasRpcReleased()) {
      released.add(event);
      writeReleased(state, event, event.event().getRpcReleased().getFate() != HeldFate.DELIVERED);
    } else if (event.event().hasRpcDropped()) {
      // A faulty link drops a message only after its release.
      released.stream()
          .filter(one ->
              isSame(one.event().getRpcReleased().getMessage(), event.event().getRpcDropped()))
          .forEach(one -> writeReleased(state, one, true));
    }
  }

  private static boolean isSame(RpcHeld held, RpcDropped dropped) {
    return held.getId() == dropped.getId()
        && held.getReply() == dropped.getReply()
        && held.getFrom().equals(dropped.getFrom())
        && held.getTo().equals(dropped.getTo());
  }

  private static void writeReleased(PageState state, LabEvent at, boolean lost) {
    Event event = at.event();
    Held held =
        new Held(at.order(), new NodeId(event.getNode()), event.getRpcReleased().getMessage());
    Map<String, Object> fields = fields(state, held, held.message().getForClock());
    fields.put("t", state.millis(at.receivedNanos()));
    fields.put("lost", lost);
    state.append("released", at.order(), fields, MAX_RELEASED);
  }

  @Override
  public void update(PageState state, ClusterView view, long nanos) {
    List<Object> now = List.of(view.heldMessages(), view.clock().showsBookkeeping());
    if (now.equals(shown)) {
      return;
    }
    shown = now;
    Map<String, Object> waiting = new LinkedHashMap<>();
    for (Held held : Iterables.limit(view.heldMessages().held(), MAX_WAITING)) {
      Map<String, Object> fields = fields(state, held, MessageFlight.travels(view, held));
      if (held.message().getForClock() && !view.clock().showsBookkeeping()) {
        String label = MessageWords.held(held, bookkeeping, view);
        fields.put("name", label);
        fields.put("text", held.from() + " → " + held.to() + ": " + label);
      }
      waiting.put(held.id(), fields);
    }
    state.replace("waiting", waiting);
  }

  private static Map<String, Object> fields(PageState state, Held held, boolean travels) {
    RpcHeld message = held.message();
    RpcCall call = new RpcCall(message.getFrom(), message.getTo(), message.getKind());
    call.answered = message.getDetail();
    String letter = String.valueOf(call.letter());
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("from", held.from().name());
    fields.put("to", held.to().name());
    fields.put("reply", message.getReply());
    fields.put("letter", letter);
    fields.put("text", HeldMessageSentences.message(message).replace("->", "→"));
    fields.put("name", message.getReply() ? "reply" : message.getKind());
    fields.put(
        "word",
        message.getRoutine()
            ? ""
            : message.getReply() && call.asksForVote() ? call.answer() : letter);
    if (travels) {
      fields.put("sent", state.exactMillis(message.getSentNanos()));
      fields.put("due", state.exactMillis(message.getDueNanos()));
    }
    return fields;
  }
}
