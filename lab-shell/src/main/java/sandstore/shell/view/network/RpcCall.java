package sandstore.shell.view.network;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import sandstore.lab.event.LabEvent;
import sandstore.lab.event.ReportedCall;
import sandstore.lab.eventtext.EventSentence;
import sandstore.lab.view.HeldMessagesView;
import sandstore.proto.Event;
import sandstore.proto.RpcDetail;
import sandstore.shell.view.draw.Ink;

/** One call between nodes, put together from the events of both nodes. */
public final class RpcCall {
  /** How a call has ended. */
  public enum Fate {
    OPEN,
    ANSWERED,
    DROPPED,
    REPLY_DROPPED,
    FAILED
  }

  public final String from;
  public final String to;
  public final String kind;
  public @Nullable Wait requestWait;
  public @Nullable Wait replyWait;
  public @Nullable LabEvent sent;
  public @Nullable LabEvent received;
  public @Nullable LabEvent ended;
  public Fate fate = Fate.OPEN;
  int delayMillis;

  /** A duplicate was released last. Its reply is not reported; any answer is the original's. */
  boolean isCopy;

  public RpcDetail asked = RpcDetail.getDefaultInstance();
  public RpcDetail answered = RpcDetail.getDefaultInstance();

  /** Why the receiver answered as it did; empty if it has not reported that. */
  public String reason = "";

  /** The time for which its request or reply is held. */
  public static final class Wait {
    final String id;
    public final LabEvent since;
    @Nullable LabEvent until;

    Wait(String id, LabEvent since) {
      this.id = id;
      this.since = since;
    }
  }

  /** A call without events. */
  public RpcCall(String from, String to, String kind) {
    this.from = from;
    this.to = to;
    this.kind = kind;
  }

  /** Whether the event belongs to a held message, or to a call that is no heartbeat. */
  public static boolean notable(Event e) {
    return e.hasRpcHeld()
        || e.hasRpcReleased()
        || ReportedCall.of(e)
            .filter(call -> !isHeartbeat(call.kind()) && (call.id() != 0 || !e.hasRuleApplied()))
            .isPresent();
  }

  /** Heartbeats are so many that they hide other calls. */
  public static boolean isHeartbeat(String kind) {
    return letter(kind) == 'H';
  }

  public boolean asksForVote() {
    return letter() == 'V' || letter() == 'P';
  }

  /** One letter for the kind, for small pictures. */
  char letter() {
    return letter(kind);
  }

  static char letter(String kind) {
    return switch (kind) {
      case "PreVote" -> 'P';
      case "RequestVote" -> 'V';
      case "AppendEntries", "StageEntries" -> 'A';
      case "Heartbeat", "MemberHeartbeat" -> 'H';
      case "InstallSnapshot", "GetFile" -> 'S';
      case "TimeoutNow" -> 'T';
      case "ReadIndex" -> 'R';
      case "WriteChunk", "ReadChunk", "ListChunks", "FetchChunk" -> 'C';
      default -> 'M';
    };
  }

  Ink ink() {
    if (answered.hasStored() && !answered.getStored()) {
      return Ink.BAD;
    }
    return switch (letter()) {
      case 'H' -> Ink.DIM;
      case 'P', 'V', 'T' -> Ink.WARN;
      default -> Ink.PLAIN;
    };
  }

  /** The request in a few words. */
  public String question() {
    return kind + arguments();
  }

  /** The same with the letter of the kind, so that term and entries still fit. */
  String shortQuestion() {
    return arguments().isEmpty() ? kind : letter() + arguments();
  }

  private String arguments() {
    String term = asked.getTerm() > 0 ? " t" + asked.getTerm() : "";
    String entries = "";
    if (asked.getEntries() > 0) {
      long first = asked.getPreviousIndex() + 1;
      long last = asked.getPreviousIndex() + asked.getEntries();
      entries = " " + (first == last ? String.valueOf(first) : first + ".." + last);
    }
    return term + entries;
  }

  /** The reply of an answered call, in one word. */
  public String answer() {
    return switch (kind) {
      case "RequestVote", "PreVote" -> answered.getGranted() ? "yes" : "no";
      case "AppendEntries", "Heartbeat", "Replicate" -> answered.getSuccess() ? "ok" : "refused";
      case "WriteChunk" ->
          !answered.hasStored() ? "replied" : answered.getStored() ? "stored" : "refused";
      default -> "ok";
    };
  }

  /** The calls in these events, in the order of their first event. */
  static List<RpcCall> in(Iterable<LabEvent> events) {
    Map<String, RpcCall> calls = new LinkedHashMap<>();
    events.forEach(event -> add(event, (id, from, to, kind) -> call(calls, id, from, to, kind)));
    return List.copyOf(calls.values());
  }

  /** Finds or creates the call that an event belongs to. */
  interface Lookup {
    RpcCall find(long id, String from, String to, String kind);
  }

  /** Adds an event to its call. Other events do nothing. */
  static void add(LabEvent at, Lookup calls) {
    ReportedCall.of(at.event())
        .filter(call -> !at.event().hasRuleApplied() || notable(at.event()))
        .ifPresent(call -> calls.find(call.id(), call.from(), call.to(), call.kind()).add(at));
  }

  /** Adds an event of this call. */
  public void add(LabEvent at) {
    Event e = at.event();
    switch (e.getKindCase()) {
      case RPC_HELD -> {
        var rpc = e.getRpcHeld();
        Wait wait = new Wait(HeldMessagesView.Held.id(e.getNode(), rpc), at);
        if (rpc.getReply()) {
          replyWait = wait;
          answered = rpc.getDetail();
        } else {
          requestWait = wait;
          asked = rpc.getDetail();
        }
      }
      case RPC_RELEASED -> {
        var rpc = e.getRpcReleased().getMessage();
        isCopy = !rpc.getReply() && rpc.getCopyOf() != 0;
        asked = rpc.getReply() ? asked : rpc.getDetail();
        Wait wait = rpc.getReply() ? replyWait : requestWait;
        if (wait != null) {
          wait.until = at;
        }
        switch (e.getRpcReleased().getFate()) {
          case DROPPED -> end(at, rpc.getReply() ? Fate.REPLY_DROPPED : Fate.DROPPED);
          case GIVEN_UP -> end(at, Fate.FAILED);
          default -> {}
        }
      }
      case RPC_SENT -> {
        sent = at;
        asked = e.getRpcSent().getDetail();
        delayMillis = e.getRpcSent().getDelayMillis();
      }
      case RULE_APPLIED -> reason = EventSentence.of(e);
      case RPC_RECEIVED -> received = at;
      case RPC_ANSWERED -> {
        answered = e.getRpcAnswered().getDetail();
        end(at, Fate.ANSWERED);
      }
      case RPC_DROPPED -> end(at, e.getRpcDropped().getReply() ? Fate.REPLY_DROPPED : Fate.DROPPED);
      case RPC_FAILED -> {
        if (fate != Fate.DROPPED && fate != Fate.REPLY_DROPPED) {
          end(at, Fate.FAILED);
        }
      }
      default -> {}
    }
  }

  private void end(LabEvent at, Fate how) {
    ended = at;
    fate = how;
  }

  private static RpcCall call(
      Map<String, RpcCall> calls, long id, String from, String to, String kind) {
    // An event without an id is a summary of several calls; no other event belongs to it.
    String key = id == 0 ? "summary " + calls.size() : from + " " + id + " " + to;
    return calls.computeIfAbsent(key, k -> new RpcCall(from, to, kind));
  }
}
