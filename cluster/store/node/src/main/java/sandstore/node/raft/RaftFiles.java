package sandstore.node.raft;

import com.alipay.sofa.jraft.JRaftServiceFactory;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.codec.LogEntryCodecFactory;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;
import sandstore.node.disk.Disk;
import sandstore.node.journal.QuarantinedException;
import sandstore.node.journal.RecordLog;
import sandstore.node.observe.EventReporter;

/**
 * The durable state of a peer, open and checked for consistency: {@code log/}, {@code meta} and
 * {@code snapshots/} in one folder. JRaft gets its storage from here.
 */
record RaftFiles(RecordLog log, RaftLogStorage logStorage, RaftMeta meta, Snapshots snapshots)
    implements JRaftServiceFactory {
  /**
   * Opens the files. Creates them only in an empty folder.
   *
   * @param onCandidate gets each term in which this node votes for itself
   * @param executor copies snapshots
   * @throws QuarantinedException if a file is damaged, missing, or older than the others
   */
  static RaftFiles open(
      Disk disk,
      Path folder,
      PeerId self,
      EventReporter reporter,
      LongConsumer onCandidate,
      Snapshots.Listener onSaved,
      FailStop failStop,
      Executor executor)
      throws IOException {
    Path logFolder = folder.resolve("log");
    Path metaFile = folder.resolve("meta");
    disk.makeFolders(folder);
    disk.forceFolder(folder); // a killed process may have renamed meta without a force
    if (disk.exists(metaFile) && !disk.exists(logFolder)) {
      throw new QuarantinedException("log", "the log is missing, but there are term and vote");
    }
    RecordLog log = RecordLog.open(disk, logFolder);
    try {
      Snapshots snapshots =
          Snapshots.open(disk, folder.resolve("snapshots"), executor, self.toString(), onSaved);
      checkNoGap(log, snapshots);
      SnapshotFile newest = snapshots.newest();
      long termSeen = Math.max(log.term(log.lastIndex()), newest == null ? 0 : newest.term());
      var meta = new RaftMeta(disk, metaFile, log, termSeen, self, reporter, onCandidate, failStop);
      var logStorage = new RaftLogStorage(log, logFolder, reporter, failStop);
      return new RaftFiles(log, logStorage, meta, snapshots);
    } catch (IOException | RuntimeException e) {
      log.close();
      throw e;
    }
  }

  /** A snapshot must cover the entries that were compacted. */
  private static void checkNoGap(RecordLog log, Snapshots snapshots) {
    if (log.firstIndex() - 1 > snapshots.index()) {
      String end = snapshots.index() == 0 ? "is missing" : "ends at " + snapshots.index();
      throw new QuarantinedException(
          "snapshot", "the log begins at " + log.firstIndex() + ", and the newest snapshot " + end);
    }
  }

  @Override
  public RaftLogStorage createLogStorage(String uri, RaftOptions options) {
    return logStorage;
  }

  @Override
  public RaftMeta createRaftMetaStorage(String uri, RaftOptions options) {
    return meta;
  }

  @Override
  public Snapshots createSnapshotStorage(NodeOptions options) {
    return snapshots;
  }

  @Override
  public LogEntryCodecFactory createLogEntryCodecFactory() {
    return LogEntryV2CodecFactory.getInstance();
  }
}
