package sandstore.node;

import java.io.IOException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import sandstore.node.disk.Disk;
import sandstore.node.journal.Journal;
import sandstore.proto.HeartbeatRequest;
import sandstore.wire.settings.NodeSettings;

/** Builds the content of this node's heartbeats. */
final class HeartbeatContent implements Supplier<HeartbeatRequest> {
  private final NodeSettings settings;
  private final Disk disk;
  private final long incarnation;
  private volatile @Nullable Journal journal;

  HeartbeatContent(NodeSettings settings, Disk disk, long incarnation) {
    this.settings = settings;
    this.disk = disk;
    this.incarnation = incarnation;
  }

  /** Sets the journal, which adds the fields of its topology to later heartbeats. */
  void setJournal(Journal started) {
    journal = started;
  }

  @Override
  public HeartbeatRequest get() {
    HeartbeatRequest.Builder request =
        HeartbeatRequest.newBuilder()
            .setNode(settings.node().name())
            .setIncarnation(incarnation)
            .setZone(settings.zoneOf(settings.node()))
            .setFreeBytes(freeBytes());
    Journal started = journal;
    if (started != null) {
      started.addToHeartbeat(request);
    }
    return request.build();
  }

  private long freeBytes() {
    try {
      return disk.usableBytes(settings.folder());
    } catch (IOException e) {
      return 0;
    }
  }
}
