package sandstore.node.membership;

import java.util.function.Consumer;
import sandstore.wire.NodeId;
import sandstore.wire.RpcTap;

/**
 * Treats every call or reply from a peer as a sign that it is alive. The transport needs this tap
 * before {@link Membership} exists, so {@code Membership} registers later.
 */
public final class PeerActivity implements RpcTap {
  private volatile Consumer<NodeId> listener = peer -> {};

  void listen(Consumer<NodeId> heard) {
    listener = heard;
  }

  @Override
  public void received(Rpc rpc) {
    listener.accept(rpc.from());
  }

  @Override
  public void answered(Rpc rpc, Object reply, long tookMicros) {
    listener.accept(rpc.to());
  }
}
