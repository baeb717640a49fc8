package sandstore.wire;

import org.jspecify.annotations.Nullable;
import sandstore.proto.ChunkCrossed;
import sandstore.proto.HeldFate;
import sandstore.proto.RpcDetail;
import sandstore.wire.rpc.RpcKinds;

/** Observes every call on a gated channel or server. Its methods must not block. */
public interface RpcTap {
  /**
   * @param id assigned by the caller, and unique in its process
   * @param from the caller
   * @param to the server
   * @param kind the result of {@link RpcTap#kind}
   */
  record Rpc(long id, NodeId from, NodeId to, String kind) {}

  /** Returns the name that users see: {@code RequestVote}, not {@code call}. */
  default String kind(String method, @Nullable Object request) {
    return RpcKinds.of(method, request);
  }

  /** Returns the Raft fields of a request or reply, if it has any. */
  default RpcDetail detail(Object message) {
    return RpcDetail.getDefaultInstance();
  }

  /** Runs in the caller when it sends the request. */
  default void sent(Rpc rpc, Object request, long delayMillis) {}

  /** Runs in the server when the first message arrives. */
  default void received(Rpc rpc) {}

  /** Runs in the caller when a reply arrives. */
  default void answered(Rpc rpc, Object reply, long tookMicros) {}

  /** Runs in the sender when a link rule drops its message. */
  default void dropped(Rpc rpc, boolean reply, String rule) {}

  /** Runs in the caller when the call fails. */
  default void failed(Rpc rpc, String reason) {}

  /** Runs in the sender when it starts to hold a message. */
  default void held(HeldRpc held) {}

  /** Runs in the sender when a held message is delivered, dropped or cancelled. */
  default void released(HeldRpc held, HeldFate fate, String reason) {}

  /** Runs in the server after chunk bytes have gone from one site to another. */
  default void crossed(ChunkCrossed transfer) {}

  RpcTap SILENT = new RpcTap() {};

  /** Returns a tap that calls this tap and then the other. This tap gives kind and detail. */
  default RpcTap and(RpcTap other) {
    return new CombinedRpcTap(this, other);
  }
}
