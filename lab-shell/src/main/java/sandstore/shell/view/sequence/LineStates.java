// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.sequence;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import sandstore.lab.event.LabEvent;
import sandstore.lab.view.ClusterView;
import sandstore.proto.Event;
import sandstore.proto.Role;

/**
 * The state of each node over time, which its lifeline shows. Immutable, because it seldom changes.
 */
public record LineStates(Map<String, NavigableMap<Long, State>> changes) {
  static final LineStates NONE = new LineStates(Map.of());
  private static final int KEPT = 500;

  /** How a lifeline looks. */
  public enum State {
    RUNS,
    LEADS,
    CAMPAIGNS,
    PAUSED,
    GONE
  }

  /** The state of a node at a time of {@link Hop#time}. */
  public State at(String node, long time) {
    NavigableMap<Long, State> own = changes.get(node);
    if (own == null) {
      return State.RUNS;
    }
    Map.Entry<Long, State> last = own.floorEntry(time);
    return last == null ? State.GONE : last.getValue();
  }

  LineStates after(LabEvent at) {
    Event e = at.event();
    return switch (e.getKindCase()) {
      case NODE_SPAWNED -> with(at, e.getNodeSpawned().getNode(), State.RUNS);
      case NODE_EXITED -> with(at, e.getNodeExited().getNode(), State.GONE);
      case NODE_PAUSED -> with(at, e.getNodePaused().getNode(), State.PAUSED);
      case NODE_RESUMED -> resumed(at, e.getNodeResumed().getNode());
      case NODE_REACHABILITY ->
          e.getNodeReachability().getReachable()
              ? resumed(at, e.getNodeReachability().getNode())
              : with(at, e.getNodeReachability().getNode(), State.PAUSED);
      case ELECTION_STARTED -> with(at, e.getNode(), State.CAMPAIGNS);
      case LEADER_STEPPED -> with(at, e.getNode(), State.RUNS);
      case ROLE_CHANGED -> with(at, e.getNode(), of(e.getRoleChanged().getRole()));
      case NODE_STATE -> with(at, e.getNode(), of(e.getNodeState().getRole()));
      default -> this;
    };
  }

  private static State of(Role role) {
    return ClusterView.leads(role)
        ? State.LEADS
        : role == Role.CANDIDATE ? State.CAMPAIGNS : State.RUNS;
  }

  /** A node goes on in the role that it had. */
  private LineStates resumed(LabEvent at, String node) {
    return with(
        at,
        node,
        changes.getOrDefault(node, new TreeMap<>()).descendingMap().values().stream()
            .filter(state -> state != State.PAUSED)
            .findFirst()
            .filter(state -> state != State.GONE)
            .orElse(State.RUNS));
  }

  private LineStates with(LabEvent at, String node, State state) {
    NavigableMap<Long, State> own = new TreeMap<>(changes.getOrDefault(node, new TreeMap<>()));
    if (own.isEmpty() && !at.event().hasNodeSpawned()) {
      own.put(Long.MIN_VALUE, State.RUNS); // the events begin while it runs
    }
    own.put(Hop.time(at), state);
    if (own.size() > KEPT) {
      own.put(Long.MIN_VALUE, own.remove(own.higherKey(Long.MIN_VALUE)));
    }
    Map<String, NavigableMap<Long, State>> all = new HashMap<>(changes);
    all.put(node, own);
    return new LineStates(all);
  }
}
