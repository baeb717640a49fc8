// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.sequence;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sandstore.lab.event.LabEvent;
import sandstore.proto.RpcDetail;
import sandstore.shell.view.Selection;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.network.MessageWords;
import sandstore.shell.view.network.RpcCall;
import sandstore.shell.view.sequence.Hop.Fate;
import sandstore.shell.view.sequence.SequenceRow.Kind;
import sandstore.shell.view.sequence.SequenceRow.Weight;

/** One call, as a row for its request and a row for its reply. Not thread-safe. */
final class DrawnCall {
  /** These calls prepare the messages that a card is usually about. */
  private static final Set<String> PREPARATIONS =
      Set.of("PlanUpload", "Manifest", "ReadIndex", "Fetch", "Drop");

  /** With these errors, no answer of the receiver was observed. */
  private static final Set<String> SILENCE =
      Set.of("DEADLINE_EXCEEDED", "UNAVAILABLE", "CANCELLED");

  /** An error does not say whether the request had an effect, so it is no refusal. */
  private static final String ERROR = "error";

  final RpcCall call;

  /** The order of its first event. */
  private final long order;

  /** A duplicate repeats this request; only the first one reports its contents. */
  private final RpcDetail original;

  /** The command that the call belongs to, such as {@code mkdir /a}; empty if it is not known. */
  String operation = "";

  String file = "";
  boolean routine = true;

  /** The receiver has stored its vote at this time, so its reply left later. */
  long decided = Hop.UNKNOWN;

  /** An event about a chunk has said what the request or the reply carried. It may hide the row. */
  @Nullable Function<SequenceRow, Stream<SequenceRow>> onRequest;

  @Nullable Function<SequenceRow, Stream<SequenceRow>> onReply;

  DrawnCall(RpcCall call, long order, RpcDetail original) {
    this.call = call;
    this.order = order;
    this.original = original;
  }

  RpcDetail asked() {
    return call.sent == null && call.requestWait == null ? original : call.asked;
  }

  /** The last entry that the request carries; 0 for none. */
  long entry() {
    return asked().getEntries() == 0 ? 0 : asked().getPreviousIndex() + asked().getEntries();
  }

  /** Whether a rule of the user has held the request or the reply. */
  boolean wasHeldByRule() {
    return Stream.of(call.requestWait, call.replyWait)
        .anyMatch(wait -> wait != null && !wait.since.event().getRpcHeld().getForClock());
  }

  /** A message that is held now has no row here, because the view lists those. */
  List<SequenceRow> rows() {
    List<SequenceRow> rows = new ArrayList<>(2);
    if (isRequestObserved()) {
      SequenceRow request = request();
      (onRequest == null ? Stream.of(request) : onRequest.apply(request)).forEach(rows::add);
    }
    LabEvent ended = call.ended;
    if (ended != null
        && (call.fate == RpcCall.Fate.ANSWERED || call.fate == RpcCall.Fate.REPLY_DROPPED)) {
      SequenceRow reply = reply(ended);
      (onReply == null ? Stream.of(reply) : onReply.apply(reply)).forEach(rows::add);
    }
    return rows;
  }

  /** Of the calls for chunks, few are reported. The chunk's own events draw the others. */
  private boolean isRequestObserved() {
    if (call.kind.equals("WriteChunk") && call.received == null) {
      return call.fate != RpcCall.Fate.ANSWERED && (call.sent != null || call.ended != null);
    }
    return call.sent != null
        || (call.received != null && !call.kind.equals("ReadChunk"))
        || call.fate == RpcCall.Fate.DROPPED
        || (call.fate == RpcCall.Fate.FAILED && call.requestWait != null);
  }

  /** When the request left, or {@link Hop#UNKNOWN}. */
  long left() {
    LabEvent first = call.requestWait == null ? call.sent : call.requestWait.since;
    return first == null ? Hop.UNKNOWN : Hop.time(first);
  }

  /** When the request arrived, or {@link Hop#UNKNOWN}. */
  long received() {
    return call.received == null ? Hop.UNKNOWN : place();
  }

  /** The place of the request: where it arrived, or else the last place that is known. */
  private long place() {
    long sent = call.sent == null ? Hop.UNKNOWN : Hop.time(call.sent);
    if (call.received != null) {
      return Math.max(sent + 1, Hop.time(call.received));
    }
    return call.sent != null ? sent : call.ended != null ? Hop.time(call.ended) - 1 : left();
  }

  private SequenceRow request() {
    boolean replied =
        call.fate == RpcCall.Fate.ANSWERED
            || call.fate == RpcCall.Fate.REPLY_DROPPED
            || call.replyWait != null;
    long came =
        call.received != null
            ? place()
            : replied && call.ended != null
                ? Math.max(place(), Hop.time(call.ended) - 1)
                : Hop.UNKNOWN;
    Hop hop =
        new Hop(
            new Selection.OfMessage(order),
            call.from,
            call.to,
            "",
            Ink.PLAIN,
            Fate.ARRIVED,
            left(),
            came,
            sentence());
    if (call.fate == RpcCall.Fate.FAILED) {
      boolean silent = SILENCE.contains(failure());
      hop =
          call.received != null || !silent
              ? hop.saying(silent ? "no reply" : ERROR, Ink.BAD)
              : hop.saying("failed", Ink.BAD).ending(Fate.LOST);
    } else if (call.received == null && call.fate == RpcCall.Fate.DROPPED) {
      hop = hop.saying("", Ink.BAD).ending(Fate.LOST);
    } else if (call.received == null && !replied) {
      hop = hop.saying("", Ink.WARN).ending(Fate.OPEN);
    }
    return SequenceRow.of(Kind.REQUEST, label(), place(), hop)
        .with(weight(hop.word().equals(ERROR) ? Weight.MINOR : Weight.MAIN))
        .about(file, entry());
  }

  private String failure() {
    return call.ended == null || !call.ended.event().hasRpcFailed()
        ? "CANCELLED"
        : call.ended.event().getRpcFailed().getReason();
  }

  private SequenceRow reply(LabEvent ended) {
    long left =
        call.replyWait != null
            ? Hop.time(call.replyWait.since)
            : call.received == null ? Hop.UNKNOWN : Math.max(place(), decided);
    long at = Math.max(Math.max(left, place()) + 1, Hop.time(ended));
    boolean lost = call.fate == RpcCall.Fate.REPLY_DROPPED;
    String word = lost && call.replyWait == null ? "reply lost" : MessageWords.reply(call);
    Hop hop =
        new Hop(
            new Selection.OfMessage(ended.order()),
            call.to,
            call.from,
            word,
            lost || MessageWords.isRefusal(call) ? Ink.BAD : Ink.PLAIN,
            Fate.ARRIVED,
            left,
            at,
            call.reason.isEmpty()
                ? "%s replied to %s of %s: %s"
                    .formatted(call.to, call.question(), call.from, lost ? "lost" : word)
                : call.reason + (lost ? ". The reply was lost" : ""));
    return SequenceRow.of(Kind.REPLY, label(), at, lost ? hop.ending(Fate.LOST) : hop)
        .with(weight(lost ? Weight.MAIN : Weight.MINOR))
        .about(file, entry());
  }

  private String label() {
    return MessageWords.request(call.kind, asked(), operation);
  }

  /** The election of the first term belongs to the start of the cluster. */
  private Weight weight(Weight usual) {
    boolean start = call.asksForVote() && asked().getTerm() <= 1;
    return !wasHeldByRule() && (start || PREPARATIONS.contains(call.kind))
        ? Weight.BACKGROUND
        : usual;
  }

  private String sentence() {
    String outcome =
        switch (call.fate) {
          case OPEN -> call.received == null ? "on its way" : "arrived";
          case ANSWERED -> call.answer();
          case DROPPED -> "lost";
          case REPLY_DROPPED -> "reply lost";
          case FAILED -> "failed (" + failure() + ")";
        };
    return (call.reason.isEmpty() ? "" : call.reason + ". ")
        + "%s sent %s to %s: %s".formatted(call.from, call.question(), call.to, outcome);
  }
}
