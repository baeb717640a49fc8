// SPDX-License-Identifier: Apache-2.0
package com.alipay.sofa.jraft.core;

import static com.alipay.sofa.jraft.core.PrivateMembers.field;
import static com.alipay.sofa.jraft.core.PrivateMembers.invoke;
import static com.alipay.sofa.jraft.core.PrivateMembers.method;
import static com.alipay.sofa.jraft.core.PrivateMembers.read;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.entity.Ballot;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.storage.LogManager;
import com.alipay.sofa.jraft.storage.impl.LogManagerImpl;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Lock;

/** Reads the private values of a JRaft node that its decisions depend on. It changes nothing. */
public final class DecisionInputs {
  private static final Field TERM = field(NodeImpl.class, "currTerm");
  private static final Field LOG = field(NodeImpl.class, "logManager");
  private static final Field CONFIGURATION = field(NodeImpl.class, "conf");
  private static final Field COMMITS = field(NodeImpl.class, "ballotBox");
  private static final Field VOTES = field(NodeImpl.class, "voteCtx");
  private static final Field PRE_VOTES = field(NodeImpl.class, "prevVoteCtx");
  private static final Field SNAPSHOT = field(LogManagerImpl.class, "lastSnapshotId");
  private static final Field BALLOT_PEERS = field(Ballot.class, "peers");
  private static final Field PEER = field(Ballot.UnfoundPeerId.class, "peerId");
  private static final Field GRANTED = field(Ballot.UnfoundPeerId.class, "found");
  private static final Method HEARS_LEADER = method(NodeImpl.class, "isCurrentLeaderValid");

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
}
