package sandstore.wire;

import sandstore.proto.RpcDetail;
import sandstore.proto.RpcHeld;

/**
 * A message that this process holds until the lab releases it.
 *
 * @param number counts the held messages of this process, from 1
 * @param reply true for a reply, false for a request
 * @param detail the Raft fields of the message, if it has any
 * @param copyOf the number of the original message; 0 if this is an original
 */
public record HeldRpc(long number, RpcTap.Rpc rpc, boolean reply, RpcDetail detail, long copyOf) {
  /** Returns the link from the sender of this message to its receiver. */
  public Link link() {
    Link call = new Link(rpc.from(), rpc.to());
    return reply ? call.reversed() : call;
  }

  public RpcHeld toProto() {
    return RpcHeld.newBuilder()
        .setId(rpc.id())
        .setFrom(rpc.from().name())
        .setTo(rpc.to().name())
        .setKind(rpc.kind())
        .setReply(reply)
        .setDetail(detail)
        .setHeld(number)
        .setCopyOf(copyOf)
        .build();
  }
}
