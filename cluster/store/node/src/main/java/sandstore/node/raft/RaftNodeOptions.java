package sandstore.node.raft;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.option.ReadOnlyOption;
import com.alipay.sofa.jraft.util.concurrent.DefaultFixedThreadsExecutorGroupFactory;
import com.google.common.primitives.Ints;
import java.util.concurrent.TimeUnit;
import sandstore.wire.clock.ClusterClock;
import sandstore.wire.settings.NodeSettings;
import sandstore.wire.settings.Timing;

/**
 * JRaft's options for this store, and the connections of this node.
 *
 * <p>JRaft stamps each contact with real time, and offers no way to change that. But it reads its
 * timeouts from here for each comparison. So they are stretched by the time that the cluster's
 * clock has lost meanwhile. After a stop, a leader still has its majority, and a follower still
 * refuses pre-votes. A timeout never becomes shorter, so lease reads remain safe.
 */
final class RaftNodeOptions extends NodeOptions {
  private static final int DISRUPTOR_SLOTS = 1024; // four rings; JRaft's default is 16 times that
  private static final int PRIORITY_OFF = new PeerId().getPriority();

  /** After this time the leader repeats InstallSnapshot if the follower made progress. */
  private static final int SNAPSHOT_MILLIS = 2 * (int) TransferLimits.MAX_TIMEOUT.toMillis();

  private final RaftConnections connections;
  private final Timing timing;
  private volatile ClusterClock clock = ClusterClock.REAL;

  private RaftNodeOptions(RaftConnections connections, Timing timing) {
    this.connections = connections;
    this.timing = timing;
  }

  Timing timing() {
    return timing;
  }

  RaftConnections connections() {
    return connections;
  }

  /** Call it after {@code init}, which copies the timeouts into JRaft's timers. */
  void stretchTimeouts(ClusterClock by) {
    clock = by;
  }

  @Override
  public int getElectionTimeoutMs() {
    return stretched(electionMillis());
  }

  @Override
  public int getLeaderLeaseTimeoutMs() {
    return stretched(leaseMillis());
  }

  /** The election timeout in cluster time. */
  int electionMillis() {
    return super.getElectionTimeoutMs();
  }

  /** How long a leader counts a silent follower for its majority, in cluster time. */
  int leaseMillis() {
    return super.getLeaderLeaseTimeoutMs();
  }

  private int stretched(int millis) {
    long realNanos = clock.realDurationOfLast(TimeUnit.MILLISECONDS.toNanos(millis));
    return Math.max(millis, Ints.saturatedCast(TimeUnit.NANOSECONDS.toMillis(realNanos)));
  }

  static RaftNodeOptions of(NodeSettings settings, RaftConnections connections) {
    RaftNodeOptions o = new RaftNodeOptions(connections, settings.timing());
    int election = Math.toIntExact(settings.timing().electionTimeout().toMillis());
    int heartbeat = Math.max(1, Math.toIntExact(settings.timing().heartbeat().toMillis()));

    o.setInitialConf(settings.founder() ? Peers.initial(settings.nodes()) : new Configuration());
    o.setElectionTimeoutMs(election);
    o.setLogUri("log");
    o.setRaftMetaUri("meta");
    o.setSnapshotUri("snapshots");
    o.setSnapshotIntervalSecs(0); // by size of the log, not by time
    o.setDisableCli(true);
    o.setElectionPriority(PRIORITY_OFF);

    o.setRpcConnectTimeoutMs(connections.timeoutMillis());
    o.setRpcDefaultTimeout(connections.timeoutMillis()); // a lost message blocks a replicator
    o.setRpcInstallSnapshotTimeout(SNAPSHOT_MILLIS);
    o.setRpcProcessorThreadPoolSize(6);
    o.setAppendEntriesExecutors(
        DefaultFixedThreadsExecutorGroupFactory.INSTANCE.newExecutorGroup(
            2, "raft-append-reply-", DISRUPTOR_SLOTS, true));

    RaftOptions r = new RaftOptions();
    r.setMaxElectionDelayMs(
        Math.max(1, Math.toIntExact(o.timing.longestVoteTimeout().toMillis()) - election));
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
