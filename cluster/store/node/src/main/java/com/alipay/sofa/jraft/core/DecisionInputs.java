// SPDX-License-Identifier: Apache-2.0
package com.alipay.sofa.jraft.core;

import static com.alipay.sofa.jraft.core.PrivateMembers.BALLOT_PEERS;
import static com.alipay.sofa.jraft.core.PrivateMembers.COMMITS;
import static com.alipay.sofa.jraft.core.PrivateMembers.CONFIGURATION;
import static com.alipay.sofa.jraft.core.PrivateMembers.GRANTED;
import static com.alipay.sofa.jraft.core.PrivateMembers.HEARS_LEADER;
import static com.alipay.sofa.jraft.core.PrivateMembers.LOG;
import static com.alipay.sofa.jraft.core.PrivateMembers.PEER;
import static com.alipay.sofa.jraft.core.PrivateMembers.PRE_VOTES;
import static com.alipay.sofa.jraft.core.PrivateMembers.SNAPSHOT;
import static com.alipay.sofa.jraft.core.PrivateMembers.TERM;
import static com.alipay.sofa.jraft.core.PrivateMembers.VOTES;
import static com.alipay.sofa.jraft.core.PrivateMembers.invoke;
import static com.alipay.sofa.jraft.core.PrivateMembers.read;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.storage.LogManager;
import com.alipay.sofa.jraft.util.ThreadId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/** Reads the private values of a JRaft node that its decisions depend on. It changes nothing. */
public final class DecisionInputs {

  private final NodeImpl node;

  public DecisionInputs(Node node) {
    this.node = (NodeImpl) node;
  }

  /**
   * The node's read lock. JRaft blocks it during disk writes, so a network thread must not take it.
   */
  public Lock lock() {
    return node.readLock;
  }

  /** The current term. Without the lock, it may be out of date. */
  public long term() {
    return (long) read(TERM, node);
  }

  /** Whether the last contact with a leader is within the election timeout. */
  public boolean hearsLeader() {
    return Boolean.TRUE.equals(invoke(HEARS_LEADER, node));
  }

  /** The commit index. JRaft's API reports it later, when the state machine gets the entries. */
  public long commitIndex() {
    return ((BallotBox) read(COMMITS, node)).getLastCommittedIndex();
  }

  /** The first entry that JRaft can still compare. */
  public long firstIndex() {
    return ((LogManager) read(LOG, node)).getFirstLogIndex();
  }

  /** The last entry of the newest snapshot. */
  public LogId snapshot() {
    return (LogId) read(SNAPSHOT, read(LOG, node));
  }

  /** The voters; during a change, the old and the new ones. Needs the lock. */
  public ConfigurationEntry configuration() {
    return (ConfigurationEntry) read(CONFIGURATION, node);
  }

  /**
   * The peers whose yes this node has counted in its latest election or pre-vote. Needs the lock.
   */
  public List<PeerId> granted(boolean preVote) {
    List<PeerId> granted = new ArrayList<>();
    for (Object voter : (List<?>) read(BALLOT_PEERS, read(preVote ? PRE_VOTES : VOTES, node))) {
      if ((boolean) read(GRANTED, voter)) {
        granted.add((PeerId) read(PEER, voter));
      }
    }
    return granted;
  }

  /**
   * The leader's queue for this follower; null if it has none. The caller must not hold the lock.
   */
  public @Nullable ReplyQueue replyQueue(PeerId follower) {
    ThreadId id =
        ((ReplicatorGroup) read(PrivateMembers.REPLICATORS, node)).getReplicator(follower);
    return id == null ? null : ReplyQueue.of(id);
  }
}
