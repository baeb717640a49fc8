package sandstore.node.topology;

import com.google.auto.service.AutoService;
import sandstore.node.journal.Journal;
import sandstore.node.journal.JournalContext;
import sandstore.node.membership.HeartbeatSchedule;
import sandstore.node.membership.Membership;
import sandstore.node.raft.RaftJournal;
import sandstore.node.raft.RaftRpcDescriber;
import sandstore.wire.Channels;
import sandstore.wire.events.RpcDescriber;
import sandstore.wire.settings.NodeSettings;
import sandstore.wire.settings.OwnRaftSettings;
import sandstore.wire.settings.TopologyKind;

/** A Raft group agrees on the log; a majority keeps it. */
@AutoService(Topology.class)
public final class RaftTopology implements Topology {
  @Override
  public TopologyKind kind() {
    return TopologyKind.RAFT;
  }

  /**
   * Heartbeats start late. Raft's messages already show the leader which nodes are alive, and
   * connections between all nodes would delay the first election.
   */
  @Override
  public HeartbeatSchedule heartbeats(NodeSettings settings) {
    return new HeartbeatSchedule(settings.timing().suspectAfter().multipliedBy(2), false);
  }

  @Override
  public Journal journal(JournalContext context, Channels channels, Membership membership) {
    return new RaftJournal(context, channels);
  }

  @Override
  public boolean isEnabled() {
    return OwnRaftSettings.ofThisProcess().isEmpty();
  }

  @Override
  public RpcDescriber describer() {
    return new RaftRpcDescriber();
  }
}
