package sandstore.node.raft;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.node.journal.JournalEvents;
import sandstore.node.journal.QuarantinedException;
import sandstore.node.observe.EventReporter;
import sandstore.proto.Event;
import sandstore.wire.error.ErrorText;

/**
 * Halts the node when it cannot keep its state durable. Raft tolerates a crashed node. It does not
 * tolerate a node that forgets a vote or an acknowledged entry.
 */
final class FailStop {
  private static final Logger LOG = LoggerFactory.getLogger(FailStop.class);

  private final EventReporter reporter;
  private final Runnable fatal;
  private final AtomicBoolean done = new AtomicBoolean();

  FailStop(EventReporter reporter, Runnable fatal) {
    this.reporter = reporter;
    this.fatal = fatal;
  }

  /** A write or a force failed, so the content of the file is unknown. */
  void diskFailed(Path file, IOException e) {
    halt("the disk failed at " + file, e, JournalEvents.diskFailed(file.toString(), e));
  }

  void damaged(QuarantinedException e) {
    halt("damage in the " + e.what(), e, JournalEvents.quarantined(e.what(), ErrorText.of(e)));
  }

  /** The state machine or JRaft failed. */
  void broken(String what, Throwable e) {
    halt(what, e, JournalEvents.quarantined(what, ErrorText.of(e)));
  }

  private void halt(String what, Throwable e, Event.Builder event) {
    if (done.compareAndSet(false, true)) {
      LOG.error("the node halts: {}", what, e);
      reporter.report(event);
      fatal.run();
    }
  }

  /** Ignores all later failures. An orderly shutdown closes files that JRaft may still use. */
  void disable() {
    done.set(true);
  }
}
