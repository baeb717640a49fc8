package sandstore.node.chunk;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import sandstore.node.observe.EventReporter;
import sandstore.proto.ChunkRefusal;
import sandstore.proto.Event;
import sandstore.proto.Failure;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.error.ErrorText;
import sandstore.wire.error.FileErrors;

/**
 * Reports failures of the disk as events, and turns them into failures of calls. After a failed
 * fsync, or when the node is quarantined, the store accepts no more chunks.
 */
final class DiskFailureReporter {
  private final EventReporter reporter;
  private volatile @Nullable String failedForce;
  private volatile boolean quarantined;

  DiskFailureReporter(EventReporter reporter) {
    this.reporter = reporter;
  }

  /**
   * @throws DefiniteFailure {@code DISK_FAILED} if an fsync has failed since the start; {@code
   *     QUARANTINED}
   */
  void requireAcceptsChunks() {
    if (quarantined) {
      throw new DefiniteFailure(
          Failure.Code.QUARANTINED, "it refuses chunks, because it is quarantined");
    }
    String reason = failedForce;
    if (reason != null) {
      throw new DefiniteFailure(Failure.Code.DISK_FAILED, reason);
    }
  }

  void quarantineNode() {
    quarantined = true;
  }

  ChunkRefusal refusal() {
    return ChunkRefusal.newBuilder()
        .setQuarantined(quarantined)
        .setFsyncFailed(failedForce != null)
        .build();
  }

  /** A failed force: written data may be lost, and a second force may wrongly succeed. */
  DefiniteFailure forceFailed(Path file, IOException e) {
    String cause = ErrorText.withoutClassNames(e.getMessage());
    String reason = "it refuses chunks until it is restarted, because an fsync failed: " + cause;
    failedForce = reason;
    Event.Builder event = Event.newBuilder();
    event
        .getDiskFailedBuilder()
        .setFile(file.toString())
        .setProblem("fsync: " + cause)
        .setRefusesChunks(true);
    reporter.report(event);
    return new DefiniteFailure(Failure.Code.DISK_FAILED, reason, e);
  }

  /** Any other failure. */
  DefiniteFailure failed(Path file, String doing, IOException e) {
    if (FileErrors.isNoSpace(e)) {
      return new DefiniteFailure(Failure.Code.NO_SPACE, "this node's disk is full", e);
    }
    String problem = report(file, doing, e);
    return new DefiniteFailure(Failure.Code.DISK_FAILED, "this node's disk failed: " + problem, e);
  }

  /** Only reports the failure; for one that does not change the answer to a caller. */
  String report(Path file, String doing, IOException e) {
    String problem = doing + ": " + ErrorText.withoutClassNames(e.getMessage());
    Event.Builder event = Event.newBuilder();
    event.getDiskFailedBuilder().setFile(file.toString()).setProblem(problem);
    reporter.report(event);
    return problem;
  }
}
