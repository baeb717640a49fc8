// SPDX-License-Identifier: Apache-2.0
package com.alipay.sofa.jraft.core;

import static com.alipay.sofa.jraft.core.PrivateMembers.AWAITED_REPLY;
import static com.alipay.sofa.jraft.core.PrivateMembers.QUEUED_REPLIES;
import static com.alipay.sofa.jraft.core.PrivateMembers.REPLICATOR_RESETS;
import static com.alipay.sofa.jraft.core.PrivateMembers.read;

import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.util.ThreadId;
import com.google.protobuf.Message;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A copy of the queue in which a leader sorts the replies of one follower.
 *
 * @param resets how often the leader has abandoned its open requests
 * @param awaited the number of the request whose reply it handles next
 * @param waiting the replies that came early, by the number of the request
 */
public record ReplyQueue(int resets, int awaited, Map<Integer, EarlyReply> waiting) {
  /**
   * A reply that waits.
   *
   * @param previous the entry before those of its request
   * @param entries the number of entries in its request
   * @param reply null if the call has failed
   */
  public record EarlyReply(LogId previous, int entries, @Nullable Message reply) {}

  /** Waits for the replicator's lock. Returns null if the replicator has ended. */
  static @Nullable ReplyQueue of(ThreadId id) {
    Object replicator = id.lock();
    if (replicator == null) {
      return null;
    }
    try {
      Map<Integer, EarlyReply> waiting = new HashMap<>();
      for (Object queued : (Iterable<?>) read(QUEUED_REPLIES, replicator)) {
        Replicator.RpcResponse early = (Replicator.RpcResponse) queued;
        waiting.put(
            early.seq,
            new EarlyReply(
                new LogId(early.request.getPrevLogIndex(), early.request.getPrevLogTerm()),
                early.request.getEntriesCount(),
                early.response));
      }
      return new ReplyQueue(
          (int) read(REPLICATOR_RESETS, replicator),
          (int) read(AWAITED_REPLY, replicator),
          waiting);
    } finally {
      id.unlock();
    }
  }

  /** Whether the leader has handled no reply since the earlier copy. */
  public boolean awaitsSameReply(ReplyQueue earlier) {
    return resets == earlier.resets && awaited == earlier.awaited;
  }

  /** The replies that wait only for the awaited one, in their order. */
  public List<EarlyReply> nextInLine() {
    List<EarlyReply> next = new ArrayList<>();
    for (int number = awaited + 1; waiting.containsKey(number); number++) {
      next.add(waiting.get(number));
    }
    return next;
  }
}
