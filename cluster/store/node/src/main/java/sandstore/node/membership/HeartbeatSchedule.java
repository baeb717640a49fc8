package sandstore.node.membership;

import java.time.Duration;

/**
 * When a node sends heartbeats.
 *
 * @param first the delay from the start of its servers to the first heartbeat; silence counts from
 *     then on
 * @param mutual whether both nodes of a pair send, because the topology depends on the replies;
 *     otherwise one sends, and the reply shows that the other is alive
 */
public record HeartbeatSchedule(Duration first, boolean mutual) {
  /** No extra delay, and only one node of each pair sends. */
  public static final HeartbeatSchedule PLAIN = new HeartbeatSchedule(Duration.ZERO, false);
}
