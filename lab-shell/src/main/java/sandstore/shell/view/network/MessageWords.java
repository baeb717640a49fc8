// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.network;

import java.util.List;
import java.util.Map;
import sandstore.lab.eventtext.HeldMessageSentences;
import sandstore.lab.step.Bookkeeping;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.HeldMessagesView.Held;
import sandstore.proto.RpcDetail;
import sandstore.proto.RpcHeld;
import sandstore.rules.LogPosition;

/** The few words that stand at the arrow of a message. Pure. */
public final class MessageWords {
  /** By kind: the request and its reply. */
  private static final Map<String, List<String>> PLAIN_NAMES =
      Map.ofEntries(
          Map.entry("PlanUpload", List.of("where to store?", "these nodes")),
          Map.entry("WriteChunk", List.of("data", "ack")),
          Map.entry("CommitFile", List.of("commit the file", "result")),
          Map.entry("Propose", List.of("commit a change", "result")),
          Map.entry("Manifest", List.of("where is the file?", "on these nodes")),
          Map.entry("ReadChunk", List.of("send the chunk", "data")),
          Map.entry("Fetch", List.of("make a copy", "copied")),
          Map.entry("Drop", List.of("remove a copy", "removed")),
          Map.entry("TimeoutNow", List.of("take over", "ack")),
          Map.entry("PutValue", List.of("write", "result")),
          Map.entry("GetValue", List.of("read", "versions")),
          Map.entry("ListKeys", List.of("list", "keys")),
          Map.entry("ForwardPut", List.of("forward the write", "result")),
          Map.entry("StoreVersions", List.of("store", "stored")),
          Map.entry("FetchVersions", List.of("your versions?", "my versions")),
          Map.entry("FetchValues", List.of("these values?", "values")),
          Map.entry("ReadRepair", List.of("read repair", "stored")),
          Map.entry("HandOff", List.of("hint", "stored")),
          Map.entry("ScanKeys", List.of("your keys?", "my keys")),
          Map.entry("CompareTrees", List.of("next level?", "hashes")),
          Map.entry("CompareKeys", List.of("keys of the leaves?", "hashes")),
          Map.entry("SyncKeys", List.of("my versions", "my versions")),
          Map.entry("CheckTombstones", List.of("may I purge?", "answer")),
          Map.entry("PurgeTombstones", List.of("purge", "ack")));

  private MessageWords() {}

  /**
   * What a request asks for.
   *
   * @param operation the command of the client that has sent it; empty if it is not known
   */
  public static String request(String kind, RpcDetail detail, String operation) {
    if (kind.equals("Propose") && !operation.isEmpty()) {
      return operation;
    }
    return PLAIN_NAMES.containsKey(kind) ? PLAIN_NAMES.get(kind).get(0) : technical(kind, detail);
  }

  /** What the reply of a call says. */
  public static String reply(RpcCall call) {
    if (!call.answered.getFailure().isEmpty()) {
      return "error";
    }
    List<String> plain = PLAIN_NAMES.get(call.kind);
    return plain == null || isRefusal(call) ? call.answer() : plain.get(1);
  }

  /** Whether the reply of a call says no. */
  public static boolean isRefusal(RpcCall call) {
    return call.answer().equals("no") || call.answer().equals("refused");
  }

  /** Says what a held message is for. If a rule holds it, it has the name that rules take. */
  public static String held(Held held, Bookkeeping bookkeeping, ClusterView view) {
    RpcHeld message = held.message();
    if (bookkeeping.includes(held, view) && !message.getRoutine()) {
      return "bookkeeping";
    }
    List<String> plain = PLAIN_NAMES.get(message.getKind());
    if (plain != null && message.getForClock() && !view.clock().showsBookkeeping()) {
      return message.getDetail().getFailure().isEmpty()
          ? plain.get(message.getReply() ? 1 : 0)
          : "error";
    }
    return message.getReply()
        ? heldReply(message)
        : technical(message.getKind(), message.getDetail());
  }

  private static String heldReply(RpcHeld reply) {
    RpcDetail detail = reply.getDetail();
    if (!detail.getFailure().isEmpty()) {
      return reply.getKind() + " error";
    }
    return switch (detail.getTerm() == 0 ? "" : reply.getKind()) {
      case "RequestVote" -> "vote: " + (detail.getGranted() ? "yes" : "no");
      case "PreVote" -> "pre-vote: " + (detail.getGranted() ? "yes" : "no");
      case "AppendEntries", "Replicate" -> "append: " + (detail.getSuccess() ? "ok" : "refused");
      default -> reply.getKind() + " reply";
    };
  }

  private static String technical(String kind, RpcDetail detail) {
    long first = detail.getPreviousIndex() + 1;
    if (detail.getEntries() > 0) {
      return detail.getEntries() == 1
          ? "append entry " + first
          : "append " + first + ".." + (first + detail.getEntries() - 1);
    }
    return switch (detail.getTerm() == 0 ? "" : kind) {
      case "RequestVote" -> "vote for me? t" + detail.getTerm();
      case "AppendEntries" -> "have entry " + detail.getPreviousIndex() + "?";
      case "PreVote" -> "pre-vote t" + detail.getTerm();
      default -> kind;
    };
  }

  /** A held message in full, with the position that its receiver will compare with its own log. */
  public static String sentence(RpcHeld message) {
    RpcDetail detail = message.getDetail();
    return HeldMessageSentences.message(message)
        + switch (message.getReply() ? "" : message.getKind()) {
          case "RequestVote", "PreVote" ->
              ". The candidate's log ends at "
                  + new LogPosition(detail.getLastIndex(), detail.getPreviousTerm());
          case "AppendEntries" ->
              detail.getEntries() == 0
                  ? ""
                  : ", after "
                      + new LogPosition(detail.getPreviousIndex(), detail.getPreviousTerm());
          default -> "";
        };
  }
}
