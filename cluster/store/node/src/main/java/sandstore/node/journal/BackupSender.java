package sandstore.node.journal;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import sandstore.proto.BackupServiceGrpc;
import sandstore.proto.ReplicateRequest;
import sandstore.wire.Channels;
import sandstore.wire.NodeId;

/** The primary's thread for one backup: sends what that backup lacks, one request at a time. */
final class BackupSender implements AutoCloseable {

  private final PrimaryBackupJournal journal;
  private final Channels channels;
  private final NodeId backup;
  private final long timeoutMillis;
  private final Thread thread;
  private volatile boolean closed;

  BackupSender(PrimaryBackupJournal journal, Channels channels, NodeId backup, long timeoutMillis) {
    this.journal = journal;
    this.channels = channels;
    this.backup = backup;
    this.timeoutMillis = timeoutMillis;
    this.thread = new Thread(this::run, "backup-" + backup);
    thread.setDaemon(true);
    thread.start();
  }

  private void run() {
    try {
      while (!closed) {
        ReplicateRequest request = journal.awaitWork(backup);
        if (!send(request)) {
          journal.pause();
        }
      }
    } catch (IOException e) {
      journal.stop(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean send(ReplicateRequest request) throws IOException {
    try {
      var stub = BackupServiceGrpc.newBlockingStub(channels.to(backup));
      var reply = stub.withDeadlineAfter(timeoutMillis, TimeUnit.MILLISECONDS).replicate(request);
      journal.answered(backup, request, reply);
      return true;
    } catch (StatusRuntimeException silence) {
      // Only missing heartbeats remove a backup from the in-sync replicas.
      return false;
    }
  }

  @Override
  public void close() {
    closed = true;
    thread.interrupt();
  }
}
