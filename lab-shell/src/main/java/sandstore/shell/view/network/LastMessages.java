// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.network;

import com.google.common.collect.EvictingQueue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sandstore.lab.card.CardMark;
import sandstore.lab.event.EventMemory;
import sandstore.lab.event.LabEvent;
import sandstore.shell.view.Moment;
import sandstore.shell.view.Selection;
import sandstore.shell.view.draw.Ink;
import sandstore.wire.NodeId;

/**
 * Remembers the last calls on each link, because a card stays much longer than the arrow of a
 * message.
 */
public final class LastMessages {
  private static final int CALLS_PER_LINK = 16;
  private static final EventMemory<LastMessages> MEMORY =
      new EventMemory<>(LastMessages::new, LastMessages::add);

  private record Lane(String from, String to, boolean heartbeats) {}

  private record NumberedCall(long id, long order, RpcCall call) {}

  private final Map<Lane, Queue<NumberedCall>> lanes = new HashMap<>();

  private LastMessages() {}

  /**
   * For each link, the last request or reply that is worth an arrow, or else the last heartbeat.
   * Equal requests of one sender share a row.
   *
   * @param isBookkeeping whether no user has asked for the entry of an index
   */
  public static List<MessageRow> on(
      Moment moment, List<CardMark.OfMessage> links, LongPredicate isBookkeeping) {
    return links.isEmpty()
        ? List.of()
        : MEMORY.read(moment, memory -> memory.rows(links, isBookkeeping));
  }

  private void add(LabEvent at) {
    RpcCall.add(
        at,
        (id, from, to, kind) -> {
          RpcCall call = new RpcCall(from, to, kind);
          Queue<NumberedCall> lane =
              lanes.computeIfAbsent(
                  new Lane(from, to, RpcCall.isHeartbeat(kind)),
                  unused -> EvictingQueue.create(CALLS_PER_LINK));
          for (NumberedCall known : lane) {
            if (id != 0 && known.id == id && known.call.kind.equals(kind)) {
              return known.call;
            }
          }
          lane.add(new NumberedCall(id, at.order(), call));
          return call;
        });
  }

  private List<MessageRow> rows(List<CardMark.OfMessage> links, LongPredicate isBookkeeping) {
    List<MessageRow> rows = new ArrayList<>();
    Map<String, List<NumberedCall>> alike = new LinkedHashMap<>();
    for (CardMark.OfMessage link : links) {
      newest(link, false, call -> matters(call, isBookkeeping))
          .or(
              () ->
                  newest(
                      link,
                      true,
                      call -> call.kind.equals("Heartbeat") && call.fate != RpcCall.Fate.OPEN))
          .or(() -> newest(link, true, call -> true))
          .or(() -> newest(link, false, call -> true))
          .ifPresent(
              last -> {
                if (last.call.to.equals(link.from()) && last.call.fate != RpcCall.Fate.ANSWERED) {
                  rows.add(reply(last));
                } else {
                  alike
                      .computeIfAbsent(
                          last.call.from + last.call.question(), unused -> new ArrayList<>())
                      .add(last);
                }
              });
    }
    alike
        .values()
        .forEach(
            calls ->
                rows.add(
                    MessageRows.ofCalls(
                        calls.get(0).order, calls.stream().map(NumberedCall::call).toList())));
    return rows;
  }

  /**
   * A reply that the caller has not reported gets its own arrow, so that a lost reply differs from
   * a lost request.
   */
  private static MessageRow reply(NumberedCall last) {
    RpcCall call = last.call;
    boolean lost = call.fate == RpcCall.Fate.REPLY_DROPPED;
    return new MessageRow(
        new Selection.OfMessage(call.ended == null ? last.order : call.ended.order()),
        "reply to " + call.from,
        lost ? Ink.BAD : Ink.PLAIN,
        new NodeId(call.to),
        Map.of(new NodeId(call.from), lost ? MessageRow.LOST : ""),
        call.to + " replied to " + call.question());
  }

  private Optional<NumberedCall> newest(
      CardMark.OfMessage link, boolean heartbeats, Predicate<RpcCall> wanted) {
    return Stream.concat(
            calls(new Lane(link.from(), link.to(), heartbeats)),
            calls(new Lane(link.to(), link.from(), heartbeats)).filter(one -> hasReply(one.call)))
        .filter(one -> wanted.test(one.call))
        .max(Comparator.comparingLong(NumberedCall::order));
  }

  private Stream<NumberedCall> calls(Lane lane) {
    return Stream.ofNullable(lanes.get(lane)).flatMap(Queue::stream);
  }

  private static boolean hasReply(RpcCall call) {
    return call.fate == RpcCall.Fate.ANSWERED
        || call.fate == RpcCall.Fate.REPLY_DROPPED
        || (call.replyWait != null && call.replyWait.until != null);
  }

  /** The election of the first term belongs to the start of the cluster. */
  private static boolean matters(RpcCall call, LongPredicate isBookkeeping) {
    return wasHeldByRule(call.requestWait)
        || wasHeldByRule(call.replyWait)
        || (call.asksForVote() && call.asked.getTerm() > 1)
        || call.kind.matches("InstallSnapshot|TimeoutNow|CommitFile")
        || !LongStream.rangeClosed(1, call.asked.getEntries())
            .allMatch(i -> isBookkeeping.test(call.asked.getPreviousIndex() + i));
  }

  private static boolean wasHeldByRule(RpcCall.@Nullable Wait wait) {
    return wait != null && !wait.since.event().getRpcHeld().getForClock();
  }
}
