package sandstore.node;

import java.io.IOException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import sandstore.node.disk.Disk;
import sandstore.node.journal.Journal;
import sandstore.node.membership.OwnState;
import sandstore.proto.ChunkRefusal;
import sandstore.proto.HeartbeatRequest;
import sandstore.wire.settings.NodeSettings;

/** Builds the content of this node's heartbeats. */
final class HeartbeatContent implements OwnState {
  private final NodeSettings settings;
  private final Disk disk;
  private final long incarnation;
  private final Supplier<ChunkRefusal> refusal;
  private volatile @Nullable Journal journal;
  private volatile long freeBytes;

  HeartbeatContent(
      NodeSettings settings, Disk disk, long incarnation, Supplier<ChunkRefusal> refusal) {
    this.refusal = refusal;
    this.settings = settings;
    this.disk = disk;
    this.incarnation = incarnation;
    this.freeBytes = measureFreeBytes();
  }

  /** Sets the journal, which adds the fields of its topology to later heartbeats. */
  void setJournal(Journal started) {
    journal = started;
  }

  @Override
  public HeartbeatRequest get() {
    freeBytes = measureFreeBytes();
    return getWithoutDisk();
  }

  @Override
  public HeartbeatRequest getWithoutDisk() {
    HeartbeatRequest.Builder request =
        HeartbeatRequest.newBuilder()
            .setNode(settings.node().name())
            .setIncarnation(incarnation)
            .setZone(settings.zoneOf(settings.node()))
            .setFreeBytes(freeBytes)
            .setRefusal(refusal.get());
    Journal started = journal;
    if (started != null) {
      started.addToHeartbeat(request);
    }
    return request.build();
  }

  private long measureFreeBytes() {
    try {
      return disk.usableBytes(settings.folder());
    } catch (IOException e) {
      return 0;
    }
  }
}
