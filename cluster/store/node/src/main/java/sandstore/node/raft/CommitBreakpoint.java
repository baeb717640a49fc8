// SPDX-License-Identifier: Apache-2.0
package sandstore.node.raft;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.core.DecisionInputs;
import java.util.concurrent.atomic.AtomicLong;
import sandstore.node.observe.Breakpoints;

/**
 * Notices that the leader's commit index has grown. JRaft has no callback for that moment. So the
 * node checks at both places where the news can leave it: before the state machine answers a
 * client, and before a request goes to a follower. Thread-safe.
 */
final class CommitBreakpoint {
  private final Node node;
  private final DecisionInputs inputs;
  private final Breakpoints breakpoints;
  private final AtomicLong checked = new AtomicLong();

  CommitBreakpoint(Node node, Breakpoints breakpoints) {
    this.node = node;
    this.inputs = new DecisionInputs(node);
    this.breakpoints = breakpoints;
  }

  void check() {
    long index = inputs.commitIndex();
    if (index > checked.get()) {
      if (node.isLeader(false)) {
        breakpoints.committed(index);
      }
      checked.accumulateAndGet(index, Math::max); // last, so that no other thread passes the stop
    }
  }
}
