package sandstore.wire.events;

import org.jspecify.annotations.Nullable;
import sandstore.proto.RpcDetail;

/** Names an RPC, and extracts the important fields of its messages. Thread-safe; never blocks. */
public interface RpcDescriber {
  /** Uses the method's name, and extracts nothing. */
  RpcDescriber PLAIN = new RpcDescriber() {};

  /**
   * @param method the bare name of the gRPC method
   * @return for example {@code PreVote}, {@code AppendEntries}, {@code Heartbeat}
   */
  default String kind(String method, @Nullable Object request) {
    return method;
  }

  /**
   * @param message a request or a reply
   * @return null for a message of another protocol
   */
  default @Nullable RpcDetail detail(Object message) {
    return null;
  }
}
