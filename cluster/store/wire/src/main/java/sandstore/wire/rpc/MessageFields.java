package sandstore.wire.rpc;

import java.util.List;

/**
 * The fields that a {@code where} clause can test in Raft and primary-backup messages.
 *
 * <p>{@code index} is the index of an entry in the message, or else the last index of the sender's
 * log or snapshot. {@code entries} is the number of entries in the message. {@code committed} is
 * the sender's commit index.
 */
public final class MessageFields {
  /** The fields of all kinds of messages. */
  public static final List<String> ALL = List.of("index", "term", "entries", "committed");

  private MessageFields() {}

  /** Returns the fields of a request or reply; none if the kind is not about a log. */
  public static List<String> of(String kind, boolean reply) {
    return reply ? ofReplies(kind) : ofRequests(kind);
  }

  private static List<String> ofRequests(String kind) {
    return switch (kind) {
      case "AppendEntries" -> ALL;
      case "Heartbeat" -> List.of("term", "entries", "committed");
      case "Replicate" -> List.of("index", "term", "entries");
      case "RequestVote", "PreVote", "InstallSnapshot" -> List.of("index", "term");
      case "TimeoutNow" -> List.of("term");
      default -> List.of();
    };
  }

  private static List<String> ofReplies(String kind) {
    return switch (kind) {
      case "AppendEntries", "Heartbeat", "Replicate" -> List.of("index", "term");
      case "RequestVote", "PreVote", "InstallSnapshot", "TimeoutNow" -> List.of("term");
      case "ReadIndex" -> List.of("committed");
      default -> List.of();
    };
  }
}
