package sandstore.wire.server;

import io.grpc.Context;
import sandstore.wire.NodeId;

/** Identifies the caller of the RPC that the current thread serves. */
public final class CallerId {
  static final NodeId UNKNOWN = new NodeId("?");
  static final Context.Key<NodeId> KEY = Context.keyWithDefault("sandstore-caller", UNKNOWN);

  static final Context.Key<Long> RPC_ID = Context.keyWithDefault("sandstore-rpc", 0L);

  private CallerId() {}

  /** Returns the id that the caller gave this RPC, or 0 if it gave none. */
  public static long rpcId() {
    return RPC_ID.get();
  }

  /** Returns the caller, or the name {@code ?} if the call names none. */
  public static NodeId current() {
    return KEY.get();
  }
}
