package sandstore.wire.server;

import io.grpc.Context;
import sandstore.wire.NodeId;

/** Identifies the caller of the RPC that the current thread serves. */
public final class CallerId {
  static final NodeId UNKNOWN = new NodeId("?");
  static final Context.Key<NodeId> KEY = Context.keyWithDefault("sandstore-caller", UNKNOWN);

  private CallerId() {}

  /** Returns the caller, or the name {@code ?} if the call names none. */
  public static NodeId current() {
    return KEY.get();
  }
}
