package sandstore.wire;

import org.jspecify.annotations.Nullable;
import sandstore.proto.RpcDetail;
import sandstore.proto.RpcHeld;

/**
 * A message that this process holds until the lab or the clock releases it.
 *
 * @param number counts the held messages of this process, from 1
 * @param reply true for a reply, false for a request
 * @param detail the Raft fields of the message, if it has any
 * @param copyOf the number of the original message; 0 if this is an original
 * @param travel null if a hold rule matched the message when it was sent
 */
public record HeldRpc(
    long number,
    RpcTap.Rpc rpc,
    boolean reply,
    RpcDetail detail,
    long copyOf,
    @Nullable MessageTravel travel) {
  /** Returns the link from the sender of this message to its receiver. */
  public Link link() {
    Link call = new Link(rpc.from(), rpc.to());
    return reply ? call.reversed() : call;
  }

  public RpcHeld toProto() {
    RpcHeld.Builder held = RpcHeld.newBuilder();
    if (travel != null) {
      held.setForClock(true)
          .setSentNanos(travel.sentNanos())
          .setDueNanos(travel.dueNanos())
          .setRoutine(travel.routine());
    }
    return held.setId(rpc.id())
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
