package sandstore.lab.event;

import java.util.Optional;
import sandstore.proto.Event;
import sandstore.proto.RpcDropped;
import sandstore.proto.RpcHeld;

/**
 * The call that an event is about. The command {@code messages}, the views and the page identify
 * calls by it.
 *
 * @param id the caller's number for the call; 0 in a summary of several calls
 * @param kind such as {@code AppendEntries}
 */
public record ReportedCall(long id, String from, String to, String kind) {
  /** Empty for an event that is about no call. */
  public static Optional<ReportedCall> of(Event e) {
    String by = e.getNode();
    return Optional.ofNullable(
        switch (e.getKindCase()) {
          case RPC_SENT ->
              new ReportedCall(
                  e.getRpcSent().getId(), by, e.getRpcSent().getTo(), e.getRpcSent().getKind());
          case RPC_RECEIVED ->
              new ReportedCall(
                  e.getRpcReceived().getId(),
                  e.getRpcReceived().getFrom(),
                  by,
                  e.getRpcReceived().getKind());
          case RPC_ANSWERED ->
              new ReportedCall(
                  e.getRpcAnswered().getId(),
                  by,
                  e.getRpcAnswered().getTo(),
                  e.getRpcAnswered().getKind());
          case RPC_FAILED ->
              new ReportedCall(
                  e.getRpcFailed().getId(),
                  by,
                  e.getRpcFailed().getTo(),
                  e.getRpcFailed().getKind());
          case RULE_APPLIED ->
              new ReportedCall(
                  e.getRuleApplied().getId(),
                  e.getRuleApplied().getPeer(),
                  by,
                  e.getRuleApplied().getKind());
          case RPC_DROPPED -> of(e.getRpcDropped());
          case RPC_HELD -> of(e.getRpcHeld());
          case RPC_RELEASED -> of(e.getRpcReleased().getMessage());
          default -> null;
        });
  }

  private static ReportedCall of(RpcDropped rpc) {
    return new ReportedCall(rpc.getId(), rpc.getFrom(), rpc.getTo(), rpc.getKind());
  }

  private static ReportedCall of(RpcHeld rpc) {
    return new ReportedCall(rpc.getId(), rpc.getFrom(), rpc.getTo(), rpc.getKind());
  }
}
