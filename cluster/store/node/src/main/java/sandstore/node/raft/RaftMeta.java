package sandstore.node.raft;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.RaftMetaStorageOptions;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.function.LongConsumer;
import sandstore.node.disk.Disk;
import sandstore.node.journal.JournalEvents;
import sandstore.node.journal.QuarantinedException;
import sandstore.node.journal.RecordLog;
import sandstore.node.observe.EventReporter;
import sandstore.node.raft.MetaFile.HardState;

/**
 * Stores term and vote in a {@link MetaFile}. The log also stores the version of that file, so a
 * start detects if one of the two is missing or an old copy.
 *
 * <p>JRaft calls this class under its lock, before it answers the candidate. So a reported vote is
 * durable and has not been sent yet.
 */
final class RaftMeta implements RaftMetaStorage {
  private final MetaFile file;
  private final Path path;
  private final RecordLog log;
  private final PeerId self;
  private final JournalEvents events;
  private final LongConsumer onCandidate;
  private final FailStop failStop;
  private volatile long version;

  /**
   * Opens the file. Creates it only if the log has always been empty.
   *
   * @param termSeen the term of this node's newest entry or snapshot
   * @param onCandidate gets each term in which this node votes for itself
   * @throws QuarantinedException if the file is missing, damaged, or older than the log
   */
  RaftMeta(
      Disk disk,
      Path path,
      RecordLog log,
      long termSeen,
      PeerId self,
      EventReporter reporter,
      LongConsumer onCandidate,
      FailStop failStop)
      throws IOException {
    boolean used = log.stamp() > 1 || log.lastIndex() > 0 || termSeen > 0;
    if (!disk.exists(path) && used) {
      throw new QuarantinedException("meta", "term and vote are missing, but there is a log");
    }
    HardState found = disk.exists(path) ? MetaFile.read(disk, path) : HardState.NONE;
    String flaw = null;
    if (found.version() < log.stamp()) {
      flaw =
          "the log records version "
              + log.stamp()
              + ", but the file has version "
              + found.version();
    } else if (found.term() < termSeen) {
      flaw = "there are entries of term " + termSeen + ", but the file has term " + found.term();
    }
    if (flaw != null) {
      throw new QuarantinedException("meta", "term and vote are too old: " + flaw);
    }
    this.file = MetaFile.write(disk, path, found);
    this.version = file.state().version();
    this.path = path;
    this.log = log;
    this.self = self;
    this.events = new JournalEvents(reporter);
    this.onCandidate = onCandidate;
    this.failStop = failStop;
  }

  @Override
  public boolean init(RaftMetaStorageOptions options) {
    return true;
  }

  @Override
  public void shutdown() {
    try {
      file.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Counts the durable changes of term and vote. It does not wait for a change in progress. */
  long version() {
    return version;
  }

  @Override
  public synchronized long getTerm() {
    return file.state().term();
  }

  @Override
  public synchronized PeerId getVotedFor() {
    PeerId vote = new PeerId();
    vote.parse(file.state().vote());
    return vote;
  }

  @Override
  public boolean setTerm(long term) {
    return setTermAndVotedFor(term, getVotedFor());
  }

  @Override
  public boolean setVotedFor(PeerId peer) {
    return setTermAndVotedFor(getTerm(), peer);
  }

  /**
   * @throws UncheckedIOException if the disk fails; the node halts, and must not send a reply
   */
  @Override
  public synchronized boolean setTermAndVotedFor(long term, PeerId peer) {
    HardState before = file.state();
    String vote = peer.isEmpty() ? "" : peer.toString();
    if (term < before.term()) {
      throw new IllegalArgumentException("term " + term + " is behind " + before.term());
    }
    try {
      HardState now = file.save(term, vote);
      log.stamp(now.version());
      version = now.version();
    } catch (IOException e) {
      failStop.diskFailed(path, e);
      throw new UncheckedIOException(e);
    }
    if (term > before.term()) {
      events.termAdvanced(term);
    }
    if (!vote.isEmpty() && !(term == before.term() && vote.equals(before.vote()))) {
      if (peer.equals(self)) {
        onCandidate.accept(term); // the election is the cause of this vote
      }
      events.voteCast(term, Peers.name(peer));
    }
    return true;
  }
}
