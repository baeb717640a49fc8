package sandstore.node.topology;

import com.google.auto.service.AutoService;
import java.time.Duration;
import sandstore.node.journal.BackupRpcDescriber;
import sandstore.node.journal.Journal;
import sandstore.node.journal.JournalContext;
import sandstore.node.journal.PrimaryBackupJournal;
import sandstore.node.membership.HeartbeatSchedule;
import sandstore.node.membership.Membership;
import sandstore.wire.Channels;
import sandstore.wire.events.RpcDescriber;
import sandstore.wire.settings.NodeSettings;
import sandstore.wire.settings.TopologyKind;

/**
 * A primary copies its log to backups that it believes alive. No consensus: a partition loses data.
 */
@AutoService(Topology.class)
public final class ReplicatedTopology implements Topology {
  @Override
  public TopologyKind kind() {
    return TopologyKind.REPLICATED;
  }

  /** Heartbeats start at once, because the choice of a primary depends on their replies. */
  @Override
  public HeartbeatSchedule heartbeats(NodeSettings settings) {
    return new HeartbeatSchedule(Duration.ZERO, true);
  }

  @Override
  public Journal journal(JournalContext context, Channels channels, Membership membership) {
    return new PrimaryBackupJournal(context, channels, membership);
  }

  @Override
  public RpcDescriber describer() {
    return new BackupRpcDescriber();
  }
}
