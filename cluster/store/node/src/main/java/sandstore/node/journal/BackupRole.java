package sandstore.node.journal;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import sandstore.proto.BackupEntry;
import sandstore.proto.ReplicateRequest;
import sandstore.proto.ReplicateResponse;

/**
 * Handles the primary's requests on a backup: makes the log equal to the primary's, and applies it
 * at once.
 *
 * <p>The backup discards entries that its primary lacks, even acknowledged ones. This is where
 * {@code replicated} loses data after a partition. The journal's monitor guards all calls.
 */
record BackupRole(ReplicaState replica) {
  /** Handles a request of the current primary. The entries are durable on return. */
  ReplicateResponse replicate(ReplicateRequest request) throws IOException {
    AppliedLog log = replica.log();
    long previous = request.getPreviousIndex();
    if (previous > log.lastIndex() || log.view(previous) != request.getPreviousView()) {
      replica.inSync(false);
      return answer(false);
    }
    append(request);
    log.applyUpTo(log.lastIndex(), outcome -> {});
    replica.inSync(
        replica.inSyncReplicas().has(replica.self()) && log.lastIndex() >= request.getNeeded());
    return answer(true);
  }

  private void append(ReplicateRequest request) throws IOException {
    AppliedLog log = replica.log();
    List<RecordLog.Entry> fresh = new ArrayList<>();
    long end = request.getPreviousIndex();
    for (BackupEntry e : request.getEntriesList()) {
      end = e.getIndex();
      if (end <= log.lastIndex() && log.view(end) == e.getView()) {
        continue;
      }
      if (end <= log.lastIndex()) {
        log.discardAfter(end - 1);
      }
      fresh.add(new RecordLog.Entry(end, e.getView(), e.getOperation().toByteArray()));
    }
    if (!fresh.isEmpty()) {
      log.append(fresh);
    } else if (end == request.getLastIndex()
        && log.lastIndex() > end
        && log.view(end + 1) < request.getView()) {
      // Later entries of the same view stay: they show that this request was delayed.
      log.discardAfter(end);
    }
  }

  ReplicateResponse answer(boolean accepted) {
    return ReplicateResponse.newBuilder()
        .setAccepted(accepted)
        .setView(replica.view())
        .setStanding(replica.inSyncReplicas().toProto())
        .setLastIndex(replica.log().lastIndex())
        .build();
  }
}
