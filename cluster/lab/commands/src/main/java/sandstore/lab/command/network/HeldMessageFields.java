package sandstore.lab.command.network;

import org.jspecify.annotations.Nullable;
import sandstore.lab.view.HeldMessagesView.Held;
import sandstore.proto.RpcHeld;
import sandstore.wire.NodeId;

/**
 * A held message.
 *
 * @param event the {@code order} of the event that reported it
 * @param id such as {@code node1.3}
 * @param index the last log index that it names, or 0
 * @param kind such as {@code AppendEntries}
 * @param reason after {@code deliver} and {@code step}, the decision of the receiver in words
 * @param reply false for a request
 * @param rule the rule of that decision; empty if the receiver gave none
 * @param term 0 if it has none
 */
public record HeldMessageFields(
    long event,
    NodeId from,
    String id,
    long index,
    String kind,
    @Nullable String reason,
    boolean reply,
    @Nullable String rule,
    long term,
    NodeId to) {
  /** A message on which the receiver has not decided. */
  public static HeldMessageFields of(Held held) {
    return decided(held, null, null);
  }

  static HeldMessageFields decided(Held held, @Nullable String rule, @Nullable String reason) {
    RpcHeld message = held.message();
    return new HeldMessageFields(
        held.order(),
        held.from(),
        held.id(),
        message.getDetail().getLastIndex(),
        message.getKind(),
        reason,
        message.getReply(),
        rule,
        message.getDetail().getTerm(),
        held.to());
  }
}
