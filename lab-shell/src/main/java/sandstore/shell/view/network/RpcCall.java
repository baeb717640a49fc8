package sandstore.shell.view.network;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import sandstore.lab.event.LabEvent;
import sandstore.lab.view.HeldMessagesView;
import sandstore.proto.Event;
import sandstore.proto.RpcDetail;
import sandstore.shell.view.draw.Ink;

/** One call between nodes, put together from the events of both nodes. */
final class RpcCall {
  /** The last known state. */
  enum Fate {
    HELD,
    SENT,
    RECEIVED,
    ANSWERED,
    DROPPED,
    REPLY_DROPPED,
    FAILED
  }

  final String from;
  final String to;
  final String kind;
  @Nullable Wait requestWait;
  @Nullable Wait replyWait;
  @Nullable LabEvent sent;
  @Nullable LabEvent received;
  @Nullable LabEvent ended;
  Fate fate = Fate.SENT;
  int delayMillis;
  RpcDetail asked = RpcDetail.getDefaultInstance();
  RpcDetail answered = RpcDetail.getDefaultInstance();

  /** The time for which its request or reply is held. */
  static final class Wait {
    final String id;
    final LabEvent since;
    @Nullable LabEvent until;

    Wait(String id, LabEvent since) {
      this.id = id;
      this.since = since;
    }
  }

  private RpcCall(String from, String to, String kind) {
    this.from = from;
    this.to = to;
    this.kind = kind;
  }

  /** Heartbeats are so many that they hide other calls. */
  boolean chatter() {
    return kind.equals("Heartbeat") || kind.equals("MemberHeartbeat");
  }

  /** Whether the event belongs to a call. */
  static boolean of(LabEvent e) {
    return switch (e.event().getKindCase()) {
      case RPC_SENT, RPC_RECEIVED, RPC_ANSWERED, RPC_DROPPED, RPC_FAILED, RPC_HELD, RPC_RELEASED ->
          true;
      default -> false;
    };
  }

  static boolean heartbeat(Event e) {
    String kind =
        switch (e.getKindCase()) {
          case RPC_SENT -> e.getRpcSent().getKind();
          case RPC_RECEIVED -> e.getRpcReceived().getKind();
          case RPC_ANSWERED -> e.getRpcAnswered().getKind();
          case RPC_DROPPED -> e.getRpcDropped().getKind();
          case RPC_FAILED -> e.getRpcFailed().getKind();
          default -> "";
        };
    return kind.equals("Heartbeat") || kind.equals("MemberHeartbeat");
  }

  /** One letter for the kind, for small pictures. */
  char letter() {
    return letter(kind);
  }

  static char letter(String kind) {
    return switch (kind) {
      case "PreVote" -> 'P';
      case "RequestVote" -> 'V';
      case "AppendEntries" -> 'A';
      case "Heartbeat", "MemberHeartbeat" -> 'H';
      case "InstallSnapshot", "GetFile" -> 'S';
      case "TimeoutNow" -> 'T';
      case "ReadIndex" -> 'R';
      case "WriteChunk", "ReadChunk", "ListChunks", "FetchChunk" -> 'C';
      default -> 'M';
    };
  }

  Ink ink() {
    return switch (letter()) {
      case 'H' -> Ink.DIM;
      case 'P', 'V', 'T' -> Ink.WARN;
      case 'A' -> Ink.ACCENT;
      case 'C', 'S' -> Ink.GOOD;
      default -> Ink.PLAIN;
    };
  }

  /** The request in a few words. */
  String question() {
    String term = asked.getTerm() > 0 ? " t" + asked.getTerm() : "";
    String entries = "";
    if (asked.getEntries() > 0) {
      long first = asked.getPreviousIndex() + 1;
      long last = asked.getPreviousIndex() + asked.getEntries();
      entries = " " + (first == last ? String.valueOf(first) : first + ".." + last);
    }
    return kind + term + entries;
  }

  /** The reply in one word. */
  String answer() {
    return switch (fate) {
      case ANSWERED ->
          switch (kind) {
            case "RequestVote", "PreVote" -> answered.getGranted() ? "yes" : "no";
            case "AppendEntries", "Heartbeat" -> answered.getSuccess() ? "ok" : "refused";
            default -> "ok";
          };
      case DROPPED -> "lost";
      case REPLY_DROPPED -> "reply lost";
      case FAILED -> "failed";
      case HELD, SENT, RECEIVED -> "";
    };
  }

  /** The calls in these events, in the order of their first event. */
  static List<RpcCall> in(Iterable<LabEvent> events) {
    Map<String, RpcCall> open = new HashMap<>();
    List<RpcCall> all = new ArrayList<>();
    for (LabEvent event : events) {
      add(event, open, all);
    }
    return all;
  }

  private static void add(LabEvent at, Map<String, RpcCall> open, List<RpcCall> all) {
    Event e = at.event();
    String by = e.getNode();
    switch (e.getKindCase()) {
      case RPC_HELD -> {
        var rpc = e.getRpcHeld();
        RpcCall rpcCall = call(open, all, rpc.getId(), rpc.getFrom(), rpc.getTo(), rpc.getKind());
        Wait wait = new Wait(HeldMessagesView.Held.id(by, rpc), at);
        if (rpc.getReply()) {
          rpcCall.replyWait = wait;
          rpcCall.answered = rpc.getDetail();
        } else {
          rpcCall.requestWait = wait;
          rpcCall.asked = rpc.getDetail();
          rpcCall.fate = Fate.HELD;
        }
      }
      case RPC_RELEASED -> {
        var rpc = e.getRpcReleased().getMessage();
        RpcCall rpcCall = call(open, all, rpc.getId(), rpc.getFrom(), rpc.getTo(), rpc.getKind());
        rpcCall.asked = rpc.getReply() ? rpcCall.asked : rpc.getDetail();
        Wait wait = rpc.getReply() ? rpcCall.replyWait : rpcCall.requestWait;
        if (wait != null) {
          wait.until = at;
        }
        switch (e.getRpcReleased().getFate()) {
          case DROPPED -> rpcCall.end(at, rpc.getReply() ? Fate.REPLY_DROPPED : Fate.DROPPED);
          case GIVEN_UP -> rpcCall.end(at, Fate.FAILED);
          default -> rpcCall.fate = rpcCall.fate == Fate.HELD ? Fate.SENT : rpcCall.fate;
        }
      }
      case RPC_SENT -> {
        var rpc = e.getRpcSent();
        RpcCall rpcCall = call(open, all, rpc.getId(), by, rpc.getTo(), rpc.getKind());
        rpcCall.sent = at;
        rpcCall.fate = rpcCall.fate == Fate.HELD ? Fate.SENT : rpcCall.fate;
        rpcCall.asked = rpc.getDetail();
        rpcCall.delayMillis = rpc.getDelayMillis();
      }
      case RPC_RECEIVED -> {
        var rpc = e.getRpcReceived();
        RpcCall rpcCall = call(open, all, rpc.getId(), rpc.getFrom(), by, rpc.getKind());
        rpcCall.received = at;
        if (rpcCall.fate == Fate.SENT) {
          rpcCall.fate = Fate.RECEIVED;
        }
      }
      case RPC_ANSWERED -> {
        var rpc = e.getRpcAnswered();
        RpcCall rpcCall = call(open, all, rpc.getId(), by, rpc.getTo(), rpc.getKind());
        rpcCall.answered = rpc.getDetail();
        rpcCall.end(at, Fate.ANSWERED);
      }
      case RPC_DROPPED -> {
        var rpc = e.getRpcDropped();
        RpcCall rpcCall = call(open, all, rpc.getId(), rpc.getFrom(), rpc.getTo(), rpc.getKind());
        rpcCall.end(at, rpc.getReply() ? Fate.REPLY_DROPPED : Fate.DROPPED);
      }
      case RPC_FAILED -> {
        var rpc = e.getRpcFailed();
        RpcCall rpcCall = call(open, all, rpc.getId(), by, rpc.getTo(), rpc.getKind());
        if (rpcCall.fate != Fate.DROPPED && rpcCall.fate != Fate.REPLY_DROPPED) {
          rpcCall.end(at, Fate.FAILED);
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
      Map<String, RpcCall> open, List<RpcCall> all, long id, String from, String to, String kind) {
    if (id == 0) { // a summary of several calls
      RpcCall rpcCall = new RpcCall(from, to, kind);
      all.add(rpcCall);
      return rpcCall;
    }
    return open.computeIfAbsent(
        from + " " + id + " " + to,
        k -> {
          RpcCall rpcCall = new RpcCall(from, to, kind);
          all.add(rpcCall);
          return rpcCall;
        });
  }
}
