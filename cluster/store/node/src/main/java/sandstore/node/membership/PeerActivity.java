package sandstore.node.membership;

import java.util.function.BiConsumer;
import sandstore.wire.NodeId;
import sandstore.wire.RpcTap;

/**
 * Treats every call or reply from a peer as a sign that it is alive. The transport needs this tap
 * before {@link Membership} exists, so {@code Membership} registers later.
 */
public final class PeerActivity implements RpcTap {
  private volatile BiConsumer<NodeId, Rpc> listener = (peer, rpc) -> {};

  void listen(BiConsumer<NodeId, Rpc> heard) {
    listener = heard;
  }

  @Override
  public void received(Rpc rpc) {
    listener.accept(rpc.from(), rpc);
  }

  @Override
  public void answered(Rpc rpc, Object reply, long tookMicros) {
    listener.accept(rpc.to(), rpc);
  }
}
