package sandstore.shell.view.network;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import sandstore.lab.view.NodeView;
import sandstore.proto.Event;
import sandstore.proto.Role;
import sandstore.shell.view.Moment;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;

/**
 * How long ago each follower last heard from a leader. JRaft does not report when a node's timer
 * will fire. It fires at a random time between one and at most two election timeouts after the last
 * heartbeat, so the views show that range.
 */
final class HeartbeatAges {
  private static final int REACH = 30_000;
  private static final int TIMEOUTS = 3;

  private final Map<String, Long> millis = new HashMap<>();

  static HeartbeatAges in(Moment moment) {
    HeartbeatAges ages = new HeartbeatAges();
    Set<String> waiting = new HashSet<>();
    Map<String, String> primaryOf = new HashMap<>();
    long timeout = 1000;
    for (NodeView n : moment.view().nodes().values()) {
      if (n.alive() && !n.leads()) {
        waiting.add(n.id().name());
        if (n.role() == Role.BACKUP) {
          n.leader().ifPresent(p -> primaryOf.put(n.id().name(), p.name()));
        }
      }
      timeout = Math.max(timeout, n.electionTimeoutMillis());
    }
    moment.back(
        TIMEOUTS * timeout,
        REACH,
        e -> {
          // A leader needs no heartbeat, so its silence begins when it steps down.
          if ((fromLeader(e.event(), primaryOf) || e.event().hasLeaderStepped())
              && waiting.remove(e.event().getNode())) {
            ages.millis.put(e.event().getNode(), Math.max(0, moment.ageMillis(e.receivedNanos())));
          }
          return !waiting.isEmpty();
        });
    return ages;
  }

  /**
   * @param primaryOf the primary of each backup; its heartbeats are those of the membership
   */
  static boolean fromLeader(Event e, Map<String, String> primaryOf) {
    return switch (e.getKindCase()) {
      case ELECTION_TIMER_RESET -> true;
      case RPC_RECEIVED ->
          switch (e.getRpcReceived().getKind()) {
            case "Heartbeat", "AppendEntries", "InstallSnapshot" -> true;
            case "MemberHeartbeat", "Replicate" ->
                e.getRpcReceived().getFrom().equals(primaryOf.get(e.getNode()));
            default -> false;
          };
      default -> false;
    };
  }

  /** Milliseconds since the last heartbeat; empty if that is too long ago. */
  OptionalLong ageMillis(NodeView node) {
    Long age = millis.get(node.id().name());
    return age == null ? OptionalLong.empty() : OptionalLong.of(age);
  }

  /** Whether the node waits for heartbeats. */
  static boolean waits(NodeView node) {
    return node.alive() && !node.leads() && node.electionTimeoutMillis() > 0;
  }

  /**
   * Draws the time since the last heartbeat on a scale of two timeouts. In the second half the node
   * starts an election.
   */
  void bar(Canvas canvas, int x, int y, int width, NodeView node) {
    long timeout = node.electionTimeoutMillis();
    long age = ageMillis(node).orElse(2 * timeout);
    int half = width / 2;
    int filled = (int) Math.min(width, Math.round((double) age * width / (2.0 * timeout)));
    for (int i = 0; i < width; i++) {
      boolean band = i >= half;
      char c = i < filled ? (band ? '▓' : '━') : band ? '░' : '─';
      Ink ink = i < filled ? (band ? Ink.BAD : Ink.GOOD) : Ink.FRAME;
      canvas.put(x + i, y, c, ink);
    }
  }
}
