package com.alipay.sofa.jraft.core;

import static com.alipay.sofa.jraft.core.PrivateMembers.CHANGE;
import static com.alipay.sofa.jraft.core.PrivateMembers.CHANGE_START;
import static com.alipay.sofa.jraft.core.PrivateMembers.CONFIGURATION;
import static com.alipay.sofa.jraft.core.PrivateMembers.ELECTION_TIMEOUT;
import static com.alipay.sofa.jraft.core.PrivateMembers.ELECTION_TIMER;
import static com.alipay.sofa.jraft.core.PrivateMembers.ELECT_SELF;
import static com.alipay.sofa.jraft.core.PrivateMembers.IN_MEMORY;
import static com.alipay.sofa.jraft.core.PrivateMembers.LAST_CONTACT;
import static com.alipay.sofa.jraft.core.PrivateMembers.LEADER;
import static com.alipay.sofa.jraft.core.PrivateMembers.LOG;
import static com.alipay.sofa.jraft.core.PrivateMembers.LOG_LOCK;
import static com.alipay.sofa.jraft.core.PrivateMembers.REPLICATORS;
import static com.alipay.sofa.jraft.core.PrivateMembers.STEP_DOWN_TIMER;
import static com.alipay.sofa.jraft.core.PrivateMembers.TERM;
import static com.alipay.sofa.jraft.core.PrivateMembers.VOTED;
import static com.alipay.sofa.jraft.core.PrivateMembers.VOTE_TIMER;
import static com.alipay.sofa.jraft.core.PrivateMembers.invoke;
import static com.alipay.sofa.jraft.core.PrivateMembers.read;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.storage.LogManager;
import com.alipay.sofa.jraft.util.RepeatedTimer;
import com.alipay.sofa.jraft.util.ThreadId;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/**
 * Gives access to the private state of a JRaft node. This class is in JRaft's package because it
 * calls package-private methods. It changes the node only for elections, for timers and to promote
 * a learner.
 */
public final class NodeInternals {

  /** About twelve days. */
  private static final int NEVER_MILLIS = 1 << 30;

  /** Far below the size of the state machine's queue. */
  private static final int MAX_UNAPPLIED = 256;

  private final NodeImpl node;
  private final int electionMillis;

  public NodeInternals(Node node, int electionMillis) {
    this.electionMillis = electionMillis;
    this.node = (NodeImpl) node;
  }

  /**
   * The soft and the hard state of one moment.
   *
   * @param leader empty when none is known
   */
  public record View(
      State state, long term, PeerId voted, PeerId leader, Configuration configuration) {}

  /** Waits for the node's lock. JRaft holds that lock while it writes the term to disk. */
  public View view() {
    node.readLock.lock();
    try {
      PeerId voted = ((PeerId) get(VOTED)).copy();
      PeerId leader = ((PeerId) get(LEADER)).copy();
      Configuration peers = configuration().getConf().copy();
      return new View(node.getNodeState(), (long) get(TERM), voted, leader, peers);
    } finally {
      node.readLock.unlock();
    }
  }

  /** The leader's next index and replicator state for one peer. */
  public record Replication(PeerId peer, long next, String state) {}

  /** Empty on a node that does not lead. */
  public List<Replication> replications() {
    ReplicatorGroupImpl group = (ReplicatorGroupImpl) get(REPLICATORS);
    List<Replication> list = new ArrayList<>();
    for (Map.Entry<PeerId, ThreadId> e : group.getReplicatorMap().entrySet()) {
      if (e.getValue().getData() instanceof Replicator replicator) {
        long next = Replicator.getNextIndexUnsafe(e.getValue());
        list.add(new Replication(e.getKey().copy(), next, replicator.getState().name()));
      }
    }
    return list;
  }

  /**
   * Whether an AppendEntries needs neither the disk nor a wait: it continues the log of a follower
   * in its term, the node's lock is free, and the state machine keeps up.
   */
  public boolean canAppendAtOnce(long term, long previousIndex) {
    if (!node.readLock.tryLock()) {
      return false;
    }
    try {
      return isFollower()
          && term == (long) get(TERM)
          && !((PeerId) get(LEADER)).isEmpty()
          && previousIndex == lastLogIndex()
          && previousIndex - node.getLastAppliedLogIndex() < MAX_UNAPPLIED;
    } finally {
      node.readLock.unlock();
    }
  }

  /** The index of the newest entry, durable or not. */
  public long lastLogIndex() {
    return ((LogManager) get(LOG)).getLastLogIndex();
  }

  /**
   * Returns an entry, or null if it is not in memory. {@link LogManager#getEntry} would also read
   * the disk, and halt the node if the entry was just compacted.
   */
  public @Nullable LogEntry entryInMemory(long index) {
    Object log = get(LOG);
    Lock lock = (Lock) read(LOG_LOCK, log);
    lock.lock();
    try {
      return (LogEntry) invoke(IN_MEMORY, log, index);
    } finally {
      lock.unlock();
    }
  }

  /**
   * Starts an election now, without a pre-vote.
   *
   * @return false if the node is neither a follower nor a candidate
   */
  public boolean elect() {
    node.writeLock.lock();
    State state = node.getNodeState();
    if (state != State.STATE_FOLLOWER && state != State.STATE_CANDIDATE) {
      node.writeLock.unlock();
      return false;
    }
    invoke(ELECT_SELF, node); // releases the lock
    return true;
  }

  /**
   * Makes a learner a voter in one configuration change, so it stays a learner until the commit.
   * JRaft's API refuses this: it would keep the learner's replicator, whose replies do not count
   * for a majority, and close it after the change. So this method stops that replicator first, and
   * passes an old configuration without the learner.
   */
  public void promote(PeerId learner, Closure done) {
    node.writeLock.lock();
    try {
      if (node.getNodeState() != State.STATE_LEADER) {
        done.run(new Status(RaftError.EPERM, "Not leader"));
        return;
      }
      Configuration old = configuration().getConf().copy();
      old.removeLearner(learner);
      Configuration next = old.copy();
      next.addPeer(learner);
      ((ReplicatorGroup) get(REPLICATORS)).stopReplicator(learner);
      invoke(CHANGE_START, get(CHANGE), old, next, done);
    } catch (IllegalStateException e) {
      if (!(e.getCause() instanceof IllegalStateException)) { // if busy, JRaft has called done
        throw e;
      }
    } finally {
      node.writeLock.unlock();
    }
  }

  /**
   * Tests whether a new voter has caught up already. JRaft sends it a probe, and only then begins
   * to wait for a reply. If the reply comes in between, and no entry follows, it would wait for
   * ever.
   */
  public void testCatchUp(PeerId voter) {
    ThreadId id = ((ReplicatorGroup) get(REPLICATORS)).getReplicator(voter);
    if (id != null && id.lock() instanceof Replicator replicator) {
      try {
        if (replicator.getState() == Replicator.State.Replicate) {
          invoke(PrivateMembers.NOTIFY_CAUGHT_UP, replicator, RaftError.SUCCESS.getNumber(), false);
        }
      } finally {
        id.unlock();
      }
    }
  }

  /** Restarts the replicators that a failed promotion has stopped. */
  public void restoreReplicators() {
    if (!lacksReplicator(configuration())) {
      return;
    }
    node.writeLock.lock();
    try {
      ConfigurationEntry now = configuration();
      if (lacksReplicator(now)) {
        ReplicatorGroup group = (ReplicatorGroup) get(REPLICATORS);
        now.listPeers().stream().filter(this::isOther).forEach(group::addReplicator);
        now.listLearners().forEach(peer -> group.addReplicator(peer, ReplicatorType.Learner));
      }
    } finally {
      node.writeLock.unlock();
    }
  }

  private boolean lacksReplicator(ConfigurationEntry configuration) {
    ReplicatorGroup group = (ReplicatorGroup) get(REPLICATORS);
    return node.getNodeState() == State.STATE_LEADER
        && !(configuration.listPeers().stream().filter(this::isOther).allMatch(group::contains)
            && configuration.listLearners().stream().allMatch(group::contains));
  }

  private boolean isOther(PeerId peer) {
    return !peer.equals(node.getNodeId().getPeerId());
  }

  private ConfigurationEntry configuration() {
    return (ConfigurationEntry) get(CONFIGURATION);
  }

  /** Disables JRaft's election timer. The caller must call {@link #electionTimeout} instead. */
  public void disableElectionTimer() {
    ((RepeatedTimer) get(ELECTION_TIMER)).reset(NEVER_MILLIS);
  }

  /**
   * JRaft's options allow only a whole fraction of the election timeout. Applies from the next
   * term.
   */
  public void setHeartbeat(int millis) {
    ((ReplicatorGroup) get(REPLICATORS)).resetHeartbeatInterval(millis);
  }

  /** Sets whether this node stays the leader, also if no majority answers it. */
  public void suspendStepDownTimer(boolean suspended) {
    int usual = electionMillis / 2;
    ((RepeatedTimer) get(STEP_DOWN_TIMER)).reset(suspended ? NEVER_MILLIS : usual);
  }

  /** Sets whether this node stays a candidate, however late the votes are. */
  public void suspendVoteTimer(boolean suspended) {
    ((RepeatedTimer) get(VOTE_TIMER)).reset(suspended ? NEVER_MILLIS : electionMillis);
  }

  /** Handles an election timeout: a follower without a valid leader starts a pre-vote. */
  public void electionTimeout() {
    invoke(ELECTION_TIMEOUT, node);
  }

  /**
   * When the node last got a request from a leader or granted a vote, in {@link
   * com.alipay.sofa.jraft.util.Utils#monotonicMs}.
   */
  public long lastContactMillis() {
    return (long) get(LAST_CONTACT);
  }

  /**
   * When the leader sent the newest request that a majority has answered, like {@link
   * #lastContactMillis}; empty if it is the only voter. Takes no lock.
   */
  public OptionalLong majorityContactMillis() {
    ReplicatorGroup group = (ReplicatorGroup) get(REPLICATORS);
    long[] contacts =
        configuration().getConf().listPeers().stream()
            .filter(this::isOther)
            .mapToLong(group::getLastRpcSendTimestamp)
            .sorted()
            .toArray();
    return contacts.length == 0
        ? OptionalLong.empty()
        : OptionalLong.of(contacts[contacts.length / 2]);
  }

  /** Takes no lock, so it may be out of date. */
  public boolean knowsLeader() {
    return !((PeerId) get(LEADER)).isEmpty();
  }

  /** Takes no lock, so it may be out of date. */
  public boolean isVoter() {
    return configuration().getConf().contains(node.getNodeId().getPeerId());
  }

  public boolean isFollower() {
    return node.getNodeState() == State.STATE_FOLLOWER;
  }

  private Object get(Field field) {
    return read(field, node);
  }
}
