package sandstore.node.journal;

import org.jspecify.annotations.Nullable;
import sandstore.proto.ReplicateRequest;
import sandstore.proto.ReplicateResponse;
import sandstore.proto.RpcDetail;
import sandstore.wire.events.RpcDescriber;

/** Describes primary-backup RPCs with the fields of Raft. A view counts as a term. */
public final class BackupRpcDescriber implements RpcDescriber {
  @Override
  public @Nullable RpcDetail detail(Object message) {
    if (message instanceof ReplicateRequest m) {
      return RpcDetail.newBuilder()
          .setTerm(m.getView())
          .setPreviousIndex(m.getPreviousIndex())
          .setPreviousTerm(m.getPreviousView())
          .setEntries(m.getEntriesCount())
          .setLastIndex(m.getPreviousIndex() + m.getEntriesCount())
          .build();
    }
    if (message instanceof ReplicateResponse m) {
      return RpcDetail.newBuilder()
          .setTerm(m.getView())
          .setSuccess(m.getAccepted())
          .setLastIndex(m.getLastIndex())
          .build();
    }
    return null;
  }
}
