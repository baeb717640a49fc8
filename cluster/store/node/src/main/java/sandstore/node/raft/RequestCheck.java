package sandstore.node.raft;

import com.alipay.sofa.jraft.entity.RaftOutter.EntryMeta;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.google.protobuf.Message;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the proof of another history in a leader's entries or snapshot. It needs no {@link
 * HistoryField}, so it also works with a leader of an older version. Pure.
 *
 * <p>A leader has each entry that was committed up to its term (Leader Completeness). A deposed
 * leader may lack some, so its requests prove nothing, and Raft rejects them.
 *
 * @param ownTerm may wait for the disk; called only if a committed entry is at stake
 */
record RequestCheck(LogHistory own, LongSupplier ownTerm) {
  /** Says how the request contradicts this node's history. Returns null if it does not. */
  @Nullable String difference(Message request) {
    if (request instanceof InstallSnapshotRequest install) {
      var last = install.getMeta();
      return lacks(install.getTerm(), last.getLastIncludedIndex(), last.getLastIncludedTerm());
    }
    if (!(request instanceof AppendEntriesRequest append)) {
      return null;
    }
    long index = append.getPrevLogIndex();
    String found = lacks(append.getTerm(), index, append.getPrevLogTerm());
    for (EntryMeta entry : append.getEntriesList()) {
      index++;
      if (found == null && entry.hasChecksum()) {
        found = own.differenceFromEntry(index, entry.getTerm(), entry.getChecksum());
      }
      if (found == null && index <= own.committed()) {
        found = lacks(append.getTerm(), index, entry.getTerm());
      }
    }
    return found;
  }

  private @Nullable String lacks(long leaderTerm, long index, long term) {
    return own.isCommittedAgainst(index, term) && leaderTerm >= ownTerm.getAsLong()
        ? "the leader of term " + leaderTerm + " lacks a committed entry"
        : null;
  }
}
