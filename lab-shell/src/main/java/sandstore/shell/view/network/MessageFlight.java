// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.network;

import sandstore.lab.view.ClusterView;
import sandstore.lab.view.HeldMessagesView.Held;
import sandstore.proto.RpcHeld;
import sandstore.wire.HoldRules;
import sandstore.wire.Link;

/** Where a message is between its sender and its receiver, while the clock is stopped or slow. */
public final class MessageFlight {
  private MessageFlight() {}

  /** Whether the message arrives by itself when time passes, because no rule holds it. */
  public static boolean travels(ClusterView view, Held held) {
    RpcHeld message = held.message();
    return message.getForClock()
        && !HoldRules.of(view.heldMessages().rules())
            .matches(
                new Link(held.from(), held.to()),
                message.getKind(),
                message.getReply(),
                message.getDetail());
  }

  /** The share of its way at a time of the lab: 0 at the sender, 1 at the receiver. */
  public static double way(ClusterView view, Held held, long labNanos) {
    RpcHeld message = held.message();
    double flown = (double) (view.clock().clusterNanos(labNanos) - message.getSentNanos());
    long whole = Math.max(1, message.getDueNanos() - message.getSentNanos());
    return travels(view, held) ? Math.max(0, Math.min(1, flown / whole)) : 0;
  }
}
