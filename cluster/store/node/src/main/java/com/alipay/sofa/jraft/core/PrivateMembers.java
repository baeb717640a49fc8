package com.alipay.sofa.jraft.core;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.Ballot;
import com.alipay.sofa.jraft.storage.impl.LogManagerImpl;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/**
 * All private fields and methods of JRaft that we use. The initialization of this class looks them
 * up, and throws {@link LinkageError} if this version of JRaft lacks one.
 */
final class PrivateMembers {
  static final Field REPLICATORS = field(NodeImpl.class, "replicatorGroup");
  static final Field LOG = field(NodeImpl.class, "logManager");
  static final Field TERM = field(NodeImpl.class, "currTerm");
  static final Field VOTED = field(NodeImpl.class, "votedId");
  static final Field LEADER = field(NodeImpl.class, "leaderId");
  static final Field CONFIGURATION = field(NodeImpl.class, "conf");
  static final Field ELECTION_TIMER = field(NodeImpl.class, "electionTimer");
  static final Field VOTE_TIMER = field(NodeImpl.class, "voteTimer");
  static final Field STEP_DOWN_TIMER = field(NodeImpl.class, "stepDownTimer");
  static final Field LAST_CONTACT = field(NodeImpl.class, "lastLeaderTimestamp");
  static final Field CHANGE = field(NodeImpl.class, "confCtx");
  static final Method CHANGE_START =
      method(CHANGE.getType(), "start", Configuration.class, Configuration.class, Closure.class);
  static final Method NOTIFY_CAUGHT_UP =
      method(Replicator.class, "notifyOnCaughtUp", int.class, boolean.class);
  static final Field LOG_LOCK = field(LogManagerImpl.class, "readLock");
  static final Method IN_MEMORY = method(LogManagerImpl.class, "getEntryFromMemory", long.class);
  static final Method ELECT_SELF = method(NodeImpl.class, "electSelf");
  static final Method ELECTION_TIMEOUT = method(NodeImpl.class, "handleElectionTimeout");
  static final Field COMMITS = field(NodeImpl.class, "ballotBox");
  static final Field VOTES = field(NodeImpl.class, "voteCtx");
  static final Field PRE_VOTES = field(NodeImpl.class, "prevVoteCtx");
  static final Field SNAPSHOT = field(LogManagerImpl.class, "lastSnapshotId");
  static final Field BALLOT_PEERS = field(Ballot.class, "peers");
  static final Field PEER = field(Ballot.UnfoundPeerId.class, "peerId");
  static final Field GRANTED = field(Ballot.UnfoundPeerId.class, "found");
  static final Method HEARS_LEADER = method(NodeImpl.class, "isCurrentLeaderValid");

  static final Field REPLICATOR_RESETS = field(Replicator.class, "version");
  static final Field AWAITED_REPLY = field(Replicator.class, "requiredNextSeq");
  static final Field QUEUED_REPLIES = field(Replicator.class, "pendingResponses");

  private PrivateMembers() {}

  static Field field(Class<?> of, String name) {
    try {
      Field field = of.getDeclaredField(name);
      field.setAccessible(true);
      return field;
    } catch (NoSuchFieldException e) {
      throw unexpected(e);
    }
  }

  private static Method method(Class<?> of, String name, Class<?>... parameters) {
    try {
      Method method = of.getDeclaredMethod(name, parameters);
      method.setAccessible(true);
      return method;
    } catch (NoSuchMethodException e) {
      throw unexpected(e);
    }
  }

  static Object read(Field field, Object target) {
    try {
      return field.get(target);
    } catch (IllegalAccessException e) {
      throw unexpected(e);
    }
  }

  /**
   * @throws IllegalStateException with the exception of the method as its cause
   */
  static @Nullable Object invoke(Method method, Object target, Object... arguments) {
    try {
      return method.invoke(target, arguments);
    } catch (IllegalAccessException e) {
      throw unexpected(e);
    } catch (InvocationTargetException e) {
      throw new IllegalStateException(method.getName() + " failed in JRaft", e.getCause());
    }
  }

  private static LinkageError unexpected(ReflectiveOperationException cause) {
    return new LinkageError(
        "this version of JRaft lacks a member that Sandstore uses: " + cause.getMessage(), cause);
  }
}
