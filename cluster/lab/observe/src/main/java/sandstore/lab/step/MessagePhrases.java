// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.step;

import java.util.Optional;
import sandstore.proto.RpcDetail;
import sandstore.proto.RpcHeld;

/** Names each kind of message by what it means. */
final class MessagePhrases {
  /** Stands for the receivers in the result of {@link #sending}. */
  static final String RECEIVER = "{to}";

  private MessagePhrases() {}

  /** What the sender does, such as "sends entry 7 to {to}". */
  static String sending(RpcHeld message) {
    if (message.getReply()) {
      return refuses(message) ? "sends a refusal to {to}" : "answers {to}";
    }
    return switch (message.getKind()) {
      case "PreVote" -> "asks {to} for a pre-vote";
      case "RequestVote" -> "asks {to} for a vote";
      default ->
          content(message)
              .map(noun -> "sends " + noun + " to {to}")
              .orElse("asks {to} to " + task(message.getKind()));
    };
  }

  /**
   * What the receiver gets, such as "entry 7 from node1" or "the client's request to list a
   * folder".
   */
  static String received(RpcHeld message, String sender) {
    return (message.getReply() ? Optional.of(reply(message)) : content(message))
        .map(noun -> noun + " from " + sender)
        .orElse(sender + "'s request to " + task(message.getKind()));
  }

  /** Empty for a request that is best named by its task. */
  private static Optional<String> content(RpcHeld request) {
    RpcDetail detail = request.getDetail();
    long previous = detail.getPreviousIndex();
    return Optional.ofNullable(
        switch (request.getKind()) {
          case "PreVote" -> "a pre-vote request";
          case "RequestVote" -> "a vote request for term " + detail.getTerm();
          case "AppendEntries", "Replicate" ->
              detail.getEntries() == 0
                  ? "a probe for entry " + previous
                  : EffectClauses.entries(previous + 1, previous + detail.getEntries());
          case "Heartbeat", "MemberHeartbeat" -> "a heartbeat";
          case "StageEntries" -> "a part of a large entry";
          case "WriteChunk" -> "the data";
          case "Report" -> "a report on stored chunks";
          default -> null;
        });
  }

  /** What the receiver of a request does when it sends this reply. */
  static String answering(RpcHeld reply) {
    if (refuses(reply)) {
      return "refuses";
    }
    return switch (reply.getKind()) {
      case "PlanUpload" -> "chooses the nodes for the data";
      case "WriteChunk", "AppendEntries", "Replicate", "Heartbeat", "Report" -> "acknowledges it";
      case "ReadChunk", "GetFile" -> "sends the data from its disk";
      default -> "answers";
    };
  }

  private static String reply(RpcHeld reply) {
    if (refuses(reply)) {
      return "a refusal";
    }
    return switch (reply.getKind()) {
      case "PreVote" -> "a pre-vote";
      case "RequestVote" -> "a vote";
      case "AppendEntries",
          "Replicate",
          "Heartbeat",
          "InstallSnapshot",
          "StageEntries",
          "Report",
          "Drop",
          "TimeoutNow" ->
          "an acknowledgement";
      case "PlanUpload" -> "the upload plan";
      case "WriteChunk" -> "the acknowledgement of the data";
      case "ReadChunk" -> "the data";
      case "GetFile" -> "a part of the snapshot";
      case "Manifest" -> "the locations of the chunks";
      case "ReadIndex" -> "the commit index";
      case "Stat" -> "the result of the lookup";
      case "List", "ListObjects", "Versions" -> "the list";
      case "CommitFile", "Propose" -> "the result of the commit";
      case "Fetch" -> "the result of the copy";
      default -> "the answer to " + reply.getKind();
    };
  }

  private static boolean refuses(RpcHeld reply) {
    RpcDetail detail = reply.getDetail();
    return !detail.getFailure().isEmpty()
        || (detail.hasStored() && !detail.getStored())
        || (detail.getTerm() > 0 && !detail.getSuccess() && !detail.getGranted());
  }

  private static String task(String kind) {
    return switch (kind) {
      case "PlanUpload" -> "plan the upload";
      case "PutValue", "ForwardPut" -> "coordinate the write";
      case "GetValue" -> "coordinate a read";
      case "ListKeys", "ScanKeys" -> "list keys";
      case "FetchVersions" -> "send its versions";
      case "FetchValues" -> "send the values of a large key";
      case "StoreVersions" -> "store the new version";
      case "ReadRepair" -> "store what a read has found";
      case "HandOff" -> "store a hint";
      case "TreeRoot", "CompareTrees" -> "send hashes of its Merkle tree";
      case "CompareKeys" -> "list the keys of some leaves";
      case "SyncKeys" -> "exchange the keys that differ";
      case "CheckTombstones" -> "agree to a purge";
      case "PurgeTombstones" -> "purge tombstones";
      case "CommitFile" -> "commit the file";
      case "Propose" -> "commit a change";
      case "Manifest" -> "locate the file's chunks";
      case "ReadChunk" -> "send a chunk";
      case "StatChunks" -> "verify that the chunks are stored";
      case "ListChunks", "Orphans" -> "list chunks";
      case "Conduit" -> "open a data connection";
      case "Stat" -> "look up a path";
      case "List", "ListObjects" -> "list a folder";
      case "Versions" -> "list the versions of a file";
      case "Usage", "Owners" -> "count the stored bytes";
      case "Promises", "Exposed" -> "check the safety of files";
      case "ReadIndex" -> "confirm the commit index for a read";
      case "InstallSnapshot" -> "install a snapshot";
      case "GetFile" -> "send a part of the snapshot";
      case "TimeoutNow" -> "take over as leader";
      case "Fetch" -> "restore a missing copy";
      case "Drop" -> "delete an unneeded copy";

      case "Decide", "Configure" -> "change the members";
      default -> "handle " + kind;
    };
  }
}
