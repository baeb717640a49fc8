package sandstore.node.raft;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.option.ReadOnlyOption;
import com.alipay.sofa.jraft.util.concurrent.DefaultFixedThreadsExecutorGroupFactory;
import sandstore.wire.settings.NodeSettings;

/** JRaft's options for this store, and the connections of this node. */
final class RaftNodeOptions extends NodeOptions {
  private static final int DISRUPTOR_SLOTS = 1024; // four rings; JRaft's default is 16 times that
  private static final int PRIORITY_OFF = new PeerId().getPriority();

  /** After this time the leader repeats InstallSnapshot if the follower made progress. */
  private static final int SNAPSHOT_MILLIS = 2 * (int) TransferLimits.MAX_TIMEOUT.toMillis();

  private final RaftConnections connections;

  private RaftNodeOptions(RaftConnections connections) {
    this.connections = connections;
  }

  RaftConnections connections() {
    return connections;
  }

  static RaftNodeOptions of(NodeSettings settings, RaftConnections connections) {
    RaftNodeOptions o = new RaftNodeOptions(connections);
    int election = Math.toIntExact(settings.electionTimeout().toMillis());
    int heartbeat = Math.max(1, Math.toIntExact(settings.heartbeat().toMillis()));

    o.setInitialConf(settings.founder() ? Peers.initial(settings.nodes()) : new Configuration());
    o.setElectionTimeoutMs(election);
    o.setLogUri("log");
    o.setRaftMetaUri("meta");
    o.setSnapshotUri("snapshots");
    o.setSnapshotIntervalSecs(0); // by size of the log, not by time
    o.setDisableCli(true);
    o.setElectionPriority(PRIORITY_OFF);

    // Four timer wheels that tick every millisecond would cost an idle node 1 % of a core or more.
    // The shared timers are plain scheduled executors.
    o.setSharedElectionTimer(true);
    o.setSharedVoteTimer(true);
    o.setSharedStepDownTimer(true);
    o.setSharedSnapshotTimer(true);
    o.setTimerPoolSize(2);

    o.setRpcConnectTimeoutMs(connections.timeoutMillis());
    o.setRpcDefaultTimeout(connections.timeoutMillis()); // a lost message blocks a replicator
    o.setRpcInstallSnapshotTimeout(SNAPSHOT_MILLIS);
    o.setRpcProcessorThreadPoolSize(6);
    o.setAppendEntriesExecutors(
        DefaultFixedThreadsExecutorGroupFactory.INSTANCE.newExecutorGroup(
            2, "raft-append-reply-", DISRUPTOR_SLOTS, true));

    RaftOptions r = new RaftOptions();
    r.setMaxElectionDelayMs(election);
    r.setElectionHeartbeatFactor(Math.max(1, election / heartbeat));
    r.setReplicatorPipeline(false);
    if (settings.manual()) {
      r.setMaxEntriesSize(1); // so that the user can hold each entry separately
    }
    r.setSync(true);
    r.setEnableLogEntryChecksum(true);
    r.setOpenStatistics(false);
    r.setDisruptorBufferSize(DISRUPTOR_SLOTS);
    r.setReadOnlyOptions(ReadOnlyOption.ReadOnlySafe);
    r.setMaxReadIndexLag(-1);
    o.setRaftOptions(r);
    return o;
  }
}
